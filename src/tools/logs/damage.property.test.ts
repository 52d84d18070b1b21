import { memoize } from 'es-toolkit';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { safeToRestart } from './explain/restart';
import { adviseRestart } from './testing/cluster-of';
import { readEvidence } from './read-evidence';
import { LOSSY, REVERSIBLE } from './testing/damages';
import { filesOfSample, inExpectedShape, SAMPLE_NAMES } from './testing/sample-files';
import { at, described } from './testing/short-states';
import { withoutColours } from './wrappers/colours';

const RUNS = { numRuns: caseCount(20) };

/** Only broker 101 can be restarted, and only the last row says so. */
const outputEndingIn = (ending: string) =>
  [
    'Topic: orders\tTopicId: OhlMqY5025rjlTB8nCk5sA\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2',
    `\tTopic: orders\tPartition: 0\tLeader: 101\tReplicas: 101,102,103\tIsr: 101,102,103${ending}`,
    `\tTopic: orders\tPartition: 1\tLeader: 102\tReplicas: 102,103,101\tIsr: 102,103${ending}\n`,
  ].join('\n');
const OUTPUTS = ['', '\tElr: \tLastKnownElr: '].map(outputEndingIn);
const FENCING =
  '[2031-05-04 08:02:11,300] INFO [QuorumController id=9] Fencing broker 103 because its session has timed out. (org.apache.kafka.controller.ReplicationControlManager)\n';
const TEXTS = [
  ...OUTPUTS,
  outputEndingIn('') + FENCING,
  ...SAMPLE_NAMES.filter((name) => name.startsWith('pasted'))
    .flatMap(filesOfSample)
    .map(({ text }) => withoutColours(text)),
];
const anyText = fc.constantFrom(...TEXTS);

function read(text: string) {
  const evidence = readEvidence(text);
  return {
    states: JSON.stringify(inExpectedShape(evidence)),
    safe: safeToRestart(adviseRestart(evidence)),
    warns:
      evidence.damaged.length > 0 ||
      evidence.recognisedLines === 0 ||
      (evidence.partitions.length === 0 && evidence.unrecognisedLines > 0) ||
      evidence.doubts.some(({ expected }) => expected !== undefined),
  };
}

const readUndamaged = memoize(read);

/** `originals` are the undamaged texts that the damaged one may stand for. */
function expectNoMisreading(damaged: string, ...originals: string[]): void {
  const { states, safe, warns } = read(damaged);
  const truths = originals.map((text) => readUndamaged(text));
  expect(
    truths.flatMap((truth) => truth.safe),
    damaged,
  ).toEqual(expect.arrayContaining([...safe]));
  if (!warns)
    expect(
      truths.map((truth) => truth.states),
      damaged,
    ).toContain(states);
}

test.each(Object.entries(REVERSIBLE))('%s changes nothing', (_, damage) => {
  for (const text of TEXTS) expect(read(damage(text, 0)), text).toEqual(readUndamaged(text));
});

test.each(Object.entries(LOSSY))(
  '%s gives the same states or a warning, and no new yes',
  async (_, damage) => {
    await fc.assert(
      fc.property(anyText, fc.integer({ min: 40, max: 200 }), (text, width) => {
        expectNoMisreading(damage(text, width), text);
      }),
      RUNS,
    );
  },
);

test('a text that breaks off gives the states of its whole lines or a warning', async () => {
  await fc.assert(
    fc.property(anyText, fc.noBias(fc.nat()), (text, position) => {
      const end = position % text.length;
      const kept = text.slice(0, end);
      expectNoMisreading(
        kept,
        kept.slice(0, kept.lastIndexOf('\n') + 1),
        text.slice(0, text.indexOf('\n', end) + 1),
      );
    }),
    RUNS,
  );
});

test.each(['wrap', 'wrapWords'])(
  'describe output is repaired after %s at any usual width',
  (name) => {
    for (const text of OUTPUTS) {
      for (let width = 60; width <= 120; width++) {
        const wrapped = LOSSY[name]?.(text, width) ?? '';
        expect(read(wrapped), wrapped).toEqual({ ...readUndamaged(text), safe: [101] });
      }
    }
  },
);

test('a log line that is wrapped and indented is read whole, at any usual width', async () => {
  const isLogLine = /^\[[\d :,-]{23}\] [A-Z]+ [^\t]*\)\r?$/;
  const logs = TEXTS.filter((text) => text.split('\n').some((line) => isLogLine.test(line)));
  expect(logs).toContain(outputEndingIn('') + FENCING);
  await fc.assert(
    fc.property(fc.constantFrom(...logs), fc.integer({ min: 60, max: 120 }), (text, width) => {
      const wrapped = text.replace(/.+/g, (line) =>
        isLogLine.test(line) ? (LOSSY['wrapAndIndent']?.(line, width) ?? '') : line,
      );
      expect(read(wrapped), wrapped).toEqual(readUndamaged(text));
    }),
    { numRuns: caseCount(30), plugins: [fc.unbiased()] },
  );
});

test.each([
  '[QuorumController id=9] Fencing broker 3 because its session has timed out.',
  '[QuorumController id=9] Unfenced broker 3 has requested and been granted a controlled shutdown.',
  '[KafkaServer id=3] Starting controlled shutdown',
  '[BrokerServer id=3] Transition from STARTED to SHUTTING_DOWN',
  '[Controller id=1] Broker failure callback for 4,3',
  '[ReplicaManager broker=3] Stopping serving replicas in dir /d',
])('no damage turns %s into a yes', async (message) => {
  for (const damage of Object.values(LOSSY)) {
    await fc.assert(
      fc.property(fc.noBias(fc.integer({ min: 50, max: 130 })), (width) => {
        const line = damage(at(1, message), width);
        expect(read(described('1,2,3') + line).safe, line).toEqual([]);
      }),
      { numRuns: caseCount(8) },
    );
  }
});
