import { describe, expect, test } from 'vitest';
import { findSettings } from './findings';
import { resolveSettings } from './read-settings';

const read = (text: string) => resolveSettings(findSettings(text));
const errorsIn = (text: string) =>
  read(text).problems.flatMap(({ severity, message }) => (severity === 'error' ? message : []));

const PLACES: Record<string, (line: string) => string> = {
  'a properties file': (line) => `log.dirs=/data\n${line}\n`,
  'properties below a sentence': (line) => `Here is what we run\n${line}`,
  'a ConfigMap': (line) => `server.properties: |\n  ${line}\n  log.dirs=/data\n`,
};

describe.each(Object.entries(PLACES))('in %s, a comment after a value', (_place, around) => {
  test.each(
    [
      'min.insync.replicas=2',
      'default.replication.factor = 3',
      'unclean.leader.election.enable=false',
      'process.roles=broker,controller',
      'controller.quorum.voters=1@a:9093,2@b:9093',
    ].flatMap((property) =>
      [' # safe', '# safe', '\t! safe (for now)', ' // safe'].map((comment) => property + comment),
    ),
  )('is an error with its line: %s', (line) => {
    expect(errorsIn(around(line))).toEqual([expect.stringMatching(/on line 2 has a comment/)]);
  });
});

test.each(['acks=all # safe', 'spring.kafka.producer.acks=all # safe'])(
  'so it is for a producer: %s',
  (line) => {
    expect(errorsIn(line)).toEqual([expect.stringMatching(/^acks on line 1 has a comment/)]);
  },
);

test.each([
  'min.insync.replicas: 2 # safe',
  'KAFKA_MIN_INSYNC_REPLICAS=2 # safe',
  'config:\n  - min.insync.replicas=2 # safe',
  '"min.insync.replicas" = "2" # safe',
  'kafka-configs.sh --alter --topic t --add-config min.insync.replicas=2 # safe',
  '# safe\nmin.insync.replicas=2\nlog.retention.hours=168 # a week',
])('other formats have such comments, and other keys are not checked: %j', (text) => {
  expect(errorsIn(text)).toEqual([]);
  expect(read(text).settings.minIsr).toBe(2);
});
