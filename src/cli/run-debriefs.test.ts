import { expect, test } from 'vitest';
import { readAs } from '#files/read-file';
import { openTrack } from '#models/load';
import { cli } from './testing/terminal';

const wait = (ms: number) => ({ type: 'advanceClock', ms });

async function run(file: object, ...flags: readonly string[]) {
  const { code, lines } = await cli(['run', '-', ...flags], JSON.stringify(file));
  expect(code).toBe(0);
  return lines;
}

async function outcomesOf(file: object): Promise<unknown> {
  const last = (await run(file, '--explain', '--json')).at(-1) ?? '';
  return (JSON.parse(last) as { outcomes: unknown }).outcomes;
}

/** Both followers miss a record with acks=1, and the leader crashes. The controller's brief pause changes nothing. */
const LOSS = {
  commands: [
    { type: 'pause', node: 'controller' },
    { type: 'resume', node: 'controller' },
    { type: 'disconnect', node: 1, peer: 2 },
    { type: 'produce', acks: '1', values: ['a\u001b[2J'] },
    wait(100),
    { type: 'crash', node: 1 },
    { type: 'runUntil', until: { kind: 'leaderChange' } },
    wait(1_000),
  ],
};

test('with --json, the last line gains the outcomes, with the positions of their causes', async () => {
  expect(await outcomesOf(LOSS)).toMatchObject([
    {
      kind: 'lost',
      partition: 't-0',
      causes: [2, 5],
      sentences: expect.arrayContaining([
        '“a␛[2J” was lost, because acks=1 acknowledged it without waiting for any follower, and then broker 1 crashed.',
      ]) as unknown,
    },
  ]);
  const [plain, explained] = [await run(LOSS, '--json'), await run(LOSS, '--json', '--explain')];
  expect(explained.slice(0, -1)).toEqual(plain.slice(0, -1));
  expect(plain.at(-1)).not.toContain('outcomes');
});

test('the debriefs come between the end state and the summary, and a record cannot control the terminal', async () => {
  const [plain, explained] = [await run(LOSS), await run(LOSS, '--explain')];
  const end = plain.findIndex((line) => line.startsWith('End state')) + 1;
  const added = explained.length - plain.length;
  expect(explained.toSpliced(end, added)).toEqual(plain);
  const debrief = explained.slice(end, end + added).join('\n');
  expect(debrief).toMatch(
    /acknowledged and then lost\.\n.* was lost, because acks=1 .*\n.*\n +0\.1 s {2}Cause {2}Broker 1 crashes\./,
  );
  expect(debrief).not.toContain('\u001b');
});

test('each partition has its own outcome', async () => {
  const config = {
    kafka: {
      topics: [
        {
          name: 'orders',
          replicas: [
            [1, 2],
            [2, 3],
          ],
          minInsyncReplicas: 1,
        },
      ],
    },
  };
  const write = (partition: number) => ({ type: 'produce', acks: 'all', values: ['a'], partition });
  const commands = [{ type: 'pause', node: 3 }, write(0), write(1), wait(3_000)];
  expect(await outcomesOf({ config, commands })).toMatchObject([
    { kind: 'paused', partition: 'orders-1', causes: [0] },
  ]);
});

test('a run without an outcome says so', async () => {
  const file = { commands: [{ type: 'produce', values: ['a'] }, wait(3_000)] };
  expect(await outcomesOf(file)).toEqual([]);
  expect((await run(file, '--explain')).at(-1)).toMatch(
    /^No record was lost, duplicated or reordered/,
  );
});

/** Broker 1's response for “a” never arrives, and five more records follow on the same connection. */
function lostResponse(config: object, loss: readonly object[], repair: readonly object[] = []) {
  const send = (value: string) => ({ type: 'send', client: 'p', value });
  const later = ['b', 'c', 'd', 'e', 'f'].flatMap((value) => [send(value), wait(1_000)]);
  return {
    config: {
      kafka: { orderedConnections: false },
      clients: { producers: [{ client: 'p', config }] },
    },
    commands: [wait(2_000), send('a'), ...loss, wait(1_000), ...repair, ...later, wait(30_000)],
  };
}

const CUT = [{ type: 'setLink', from: 1, to: 'client', state: 'cut' }];
const REPAIR = [{ type: 'reconnect', node: 1 }];

test('a duplicate that needs unordered connections is not blamed on Kafka', async () => {
  const text = (await run(lostResponse({}, CUT, REPAIR), '--explain')).join('\n');
  expect(text).toMatch(
    /“a” was written more than once.*“b” is acknowledged while the earlier “a”/s,
  );
  expect(text).toMatch(/Real Kafka cannot do this\..*orderedConnections=true/);
  expect(text).toMatch(/\nA response overtook another, which real Kafka does not allow.*$/);
});

test('that is said too if the response was dropped by its id', async () => {
  const { config, commands } = lostResponse({}, []);
  const track = await openTrack(
    'kafka',
    readAs('run', { text: JSON.stringify({ config, commands }), name: null }).config,
  );
  track.perform({ type: 'advanceClock', ms: 2_000 });
  track.perform({ type: 'send', client: 'p', value: 'a' });
  const response = () => track.end.view.messages.find(({ kind }) => kind === 'ProduceReply');
  while (response() === undefined) track.perform({ type: 'advanceClock', ms: 1 });
  const loss = [...track.commands.slice(2), { type: 'dropMessage', message: response()?.id }];
  expect((await run(lostResponse({}, loss), '--explain')).join('\n')).toContain(
    'Real Kafka cannot',
  );
});

test('a producer without idempotence writes a duplicate in real Kafka too', async () => {
  const file = lostResponse({ 'enable.idempotence': false }, CUT, REPAIR);
  const text = (await run(file, '--explain')).join('\n');
  expect(text).toContain('“a” was written more than once.');
  expect(text).not.toContain('Real Kafka');
});

test('the remedy for a duplicate is idempotence, also with acks=1', async () => {
  const text = (await run(lostResponse({ acks: 1 }, CUT, REPAIR), '--explain')).join('\n');
  expect(text).toContain('“a” was written more than once.');
  expect(text).not.toContain('With acks=all');
  const { config, commands } = lostResponse({ acks: 1 }, CUT, REPAIR);
  const ordered = { config: { clients: config.clients }, commands };
  expect((await run(ordered, '--explain')).join('\n')).toContain(
    'With enable.idempotence=true, this',
  );
});
