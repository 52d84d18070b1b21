import { expect, test } from 'vitest';
import { allAnswers } from '../known-messages/answer';
import { LIMITS } from '../limits';
import { INCIDENTS, pathOfIncident } from '../testing/oracle/recorded';
import { cli } from '#hosts/cli/testing/terminal';

const read = (text: string, ...flags: string[]) => cli(['read', '-', ...flags], Buffer.from(text));
const logged = (level: string, message: string) =>
  `[2025-03-04 10:15:02,114] ${level} ${message}\n`;
const described = (topic: string, row: string, factor = 3) =>
  `Topic: ${topic}\tPartitionCount: 1\tReplicationFactor: ${factor}\tConfigs: min.insync.replicas=2\n\tTopic: ${topic}\tPartition: 0\t${row}\n`;
const REJECTED = logged(
  'WARN',
  '[Producer clientId=a] Got error produce response with correlation id 18 on topic-partition jobs-0, retrying (99 attempts left). Error: NOT_ENOUGH_REPLICAS',
);
const namesIn = (stdout: string) =>
  (JSON.parse(stdout) as { messages: { name: string }[] }).messages.map(({ name }) => name);

test('one line of any known message gets its answer, and exit code 0', async () => {
  for (const { name, example, meaning } of allAnswers()) {
    const { code, stdout, stderr } = await read(`${example}\n`);
    expect({ name, code, stdout }).toEqual({
      name,
      code: 0,
      stdout: expect.stringContaining(meaning) as string,
    });
    expect(stderr).not.toContain('No line');
  }
});

test('a client’s error is tied to its partition, or asks for its topic', async () => {
  const row = 'Leader: 1\tReplicas: 1,2,3\tIsr: 1';
  expect((await read(REJECTED + described('jobs', row))).stdout).toContain(
    'jobs-0 had leader 1, replicas {1, 2, 3} and the ISR {1}',
  );
  expect((await read(REJECTED + described('jobs', row), '--markdown')).stdout).toMatch(
    /^## Known messages.*\n\n- NOT\\?_ENOUGH\\?_REPLICAS: /m,
  );
  const { stdout } = await read(REJECTED + described('other', row));
  expect(stdout).toMatch(/does not describe jobs-0[^]*--describe --topic 'jobs'/);
});

test('a summary keeps the answer to a client’s error that its events do not cover', async () => {
  const fencing = logged('INFO', 'Fencing broker 3 because its session has timed out.');
  const known =
    REJECTED.replace('jobs', 'other') + described('other', 'Leader: 1\tReplicas: 1,2,3\tIsr: 1');
  expect((await read(fencing + REJECTED + known, '--summary')).stdout).toMatch(
    /What happened[^]*does not describe jobs-0/,
  );
  expect((await read(fencing + REJECTED, '--summary')).stdout).toMatch(
    /What happened[^]*NOT_ENOUGH_REPLICAS \(jobs-0\)/,
  );
});

test.each([
  'Broker: Not enough in-sync replicas',
  'No space left on device',
  'UnderMinIsrPartitionCount 12',
])('“%s” below a healthy output is a doubt that cannot be dismissed', async (line) => {
  const healthy = described('jobs', 'Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3');
  const safeIn = async (text: string) =>
    /"safeToRestart": (.*),/.exec((await read(text, '--json', '--ignore-unknown')).stdout)?.[1];
  expect(await safeIn(`${healthy}some other words here\n`)).toBe('[1, 2, 3]');
  expect(await safeIn(`${healthy}some other words here\n${line}\n`)).toBe('[]');
  expect(await safeIn(`${healthy}${line}\n`)).toBe('[]');
});

test('a rejected write proves no missing follower', async () => {
  const { stdout } = await read(
    logged(
      'ERROR',
      '[ReplicaManager broker=5] Error processing append operation on partition jobs-0',
    ) +
      'org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(5) is insufficient to satisfy the min.isr requirement of 2 for partition jobs-0\n',
  );
  expect(stdout).toMatch(/only one, and waiting will not fix that[^]*--describe --topic 'jobs'/);
  expect(stdout).not.toContain('missing follower');
  expect(stdout).toMatch(/^NOT_ENOUGH_REPLICAS[^]*^Error processing append/m);
});

test('a failed directory is tied to the exception below it', async () => {
  const failure = logged('ERROR', 'Error while appending records to jobs-3 in dir /srv/b');
  const full = 'java.io.IOException: No space left on device\n';
  expect((await read(failure + full)).stdout).toContain('“/srv/b” failed because it is full');
  expect(
    (await read(`${failure}java.io.IOException: Input/output error\n${full}`)).stdout,
  ).not.toContain('because it is full');
});

test('a reassignment whose new replica is in sync waits for the one that is not', async () => {
  const moving = (isr: string) =>
    read(
      described(
        'jobs',
        `Leader: 4\tReplicas: 5,6,7,4\tIsr: ${isr}\tAdding Replicas: 7\tRemoving Replicas: 4`,
      ),
    );
  const { stdout } = await moving('4,5,7');
  expect(stdout).toContain('broker 7 are in sync already, so the move probably waits for broker 6');
  expect(stdout).not.toContain('--election-type preferred');
  expect((await moving('4,5,6')).stdout).not.toContain('probably waits');
});

test('far down a file, only a warning or an error is looked up', async () => {
  const top = logged('INFO', 'Rolled new log segment').repeat(LIMITS.pastedLines);
  const routine = logged(
    'INFO',
    'Partition jobs-4 has an older epoch (6) than the current leader.',
  );
  expect(namesIn((await read(routine + top, '--json')).stdout)).toEqual(['OLDER_LEADER_EPOCH']);
  expect(namesIn((await read(top + routine + REJECTED, '--json')).stdout)).toEqual([
    'NOT_ENOUGH_REPLICAS',
  ]);
});

test.each(INCIDENTS)('the summary of %s has at most 200 words beside its events', async (name) => {
  const { stdout } = await cli(['read', pathOfIncident(name), '--summary']);
  const prose = stdout.replaceAll(/^ .*:\d+\)$/gm, '').replace(/^Broker {2}[^]*?\n\n/m, '');
  expect(prose).toContain('What happened');
  expect(prose.match(/\S+/g)?.length).toBeLessThanOrEqual(200);
});

test('a summary answers the lines of a failed directory that held no replica', async () => {
  const lines = [
    'Stopping serving replicas in dir /d',
    'Broker 5 stopped fetcher for partitions and stopped moving logs for partitions because they are in the failed log directory /d.',
  ];
  const { stdout } = await read(
    lines.map((line) => logged('WARN', `[ReplicaManager broker=5] ${line}`)).join(''),
    '--summary',
  );
  expect(stdout).toMatch(/A log directory fails on broker 5[^]*permissions/);
  expect(stdout).not.toContain('1 replica');
});
