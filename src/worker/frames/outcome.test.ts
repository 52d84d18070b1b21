import { expect, test } from 'vitest';
import { kafkaDefaults, settingsOf } from '#models/kafka/defaults';
import type { Command } from '#core/command';
import { produce } from '../testing/stored';
import { openTab, type Tab } from '../testing/worlds';

const BROKERS = [1, 2, 3];

/** An empty Kafka cluster in one tab. */
async function cluster(): Promise<Tab> {
  const tab = openTab();
  const config = {
    brokers: BROKERS,
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 30_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 99_400,
    kafka: kafkaDefaults(BROKERS),
  };
  const create = { type: 'createRun', title: 'Mine', modelId: 'kafka', scenarioId: null } as const;
  await tab.ask({ ...create, config });
  return tab;
}

/** Gives a command at the end; answers its last frame. */
async function give(tab: Tab, command: Command): Promise<number> {
  const after = (await tab.ask({ type: 'overview', columns: 10 })).overview.frames - 1;
  return (await tab.ask({ type: 'perform', command, after })).frame;
}

const preview = async (tab: Tab, command: Command, after = 0) =>
  await tab.ask({ type: 'preview', command, after });

test('the editor proposes the crash and the election as captions and names, not what came last', async () => {
  const tab = await cluster();
  const from = (await give(tab, { type: 'advanceClock', ms: 1_000 })) + 1;
  const crashed = await give(tab, { type: 'crash', node: 1 });
  expect(crashed).toBeGreaterThan(from);
  const atCrash = await tab.ask({ type: 'lessonCut', frame: crashed, from });
  expect([atCrash.name, atCrash.sentence]).toEqual([
    'Broker 1 crashes',
    expect.stringMatching(/^Broker 1 crashes/),
  ]);
  const frame = await give(tab, { type: 'advanceClock', ms: 11_000 });
  const later = await tab.ask({ type: 'lessonCut', frame, from: crashed + 1 });
  expect([later.name, later.sentence]).toEqual([
    'Broker 2 is elected',
    expect.stringMatching(/^Broker 2.*leader/),
  ]);
});

test('what goes wrong elsewhere while the clock runs is no error of the command', async () => {
  const tab = await cluster();
  await give(tab, { type: 'setLink', from: 3, to: 1, state: 'cut' });
  const at = await give(tab, { type: 'advanceClock', ms: 40_000 });
  const { sentences } = await tab.ask({ type: 'sentences', from: 0, to: at });
  expect(sentences.map(({ error }) => error)).toContain('CONNECTION_LOST');
  expect((await tab.ask({ type: 'outcome', at })).error).toBeNull();
});

test('a crash is reported as a crash, not as the connections that others lose', async () => {
  const tab = await cluster();
  const at = await give(tab, { type: 'crash', node: 1 });
  const { sentences } = await tab.ask({ type: 'sentences', from: at, to: at + 1 });
  expect(sentences[0]?.error).toBe('CONNECTION_LOST');
  expect(await tab.ask({ type: 'outcome', at })).toMatchObject({
    error: null,
    sentence:
      'Broker 1 crashes. Broker 1 stays the leader until the controller has missed its heartbeats for 9 s.',
  });
  const refused = await give(tab, { type: 'crash', node: 9 });
  expect((await tab.ask({ type: 'outcome', at: refused })).error).toBe('KEY_ERROR');
});

test('a write that fails while the clock runs is named first, before and after', async () => {
  const tab = await cluster();
  await give(tab, { type: 'crash', node: 1 });
  await give(tab, { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 20_000 });
  const frame = await give(tab, produce('a', 'all'));
  const second: Command = { type: 'advanceClock', ms: 1_000 };
  const { summary, sentences } = await preview(tab, second, frame);
  expect(summary).toBe('A write fails with NOT_LEADER_OR_FOLLOWER.');
  expect(sentences.join()).toContain('Broker 2 rejects “a”. It has been elected, but');
  const { changes } = await tab.ask({ type: 'outcome', at: await give(tab, second) });
  expect(changes[0]).toBe('a write fails with NOT_LEADER_OR_FOLLOWER');
});

test('what changes at once is named', async () => {
  const tab = await cluster();
  await give(tab, produce('a', 'all'));
  const frame = await give(tab, { type: 'runUntil', until: { kind: 'settled' }, limitMs: 60_000 });
  const crash: Command = { type: 'crash', node: 1, keep: 0 };
  const done = await give(tab, crash);
  expect(await tab.ask({ type: 'outcome', at: done })).toMatchObject({
    step: 3,
    command: 'Crash broker 1 and lose its records, starting at offset 0.',
    changes: [
      'high watermark goes from 1 to 0',
      'broker 1 goes from running to crashed',
      'broker 1’s log end offset goes from 1 to 0',
    ],
  });
  expect((await tab.ask({ type: 'outcome', at: frame })).changes).toContain(
    'high watermark goes from 0 to 1',
  );
});

test('a link’s change is named, and a run of the clock says what stopped it', async () => {
  const tab = await cluster();
  const changesOf = async (command: Command) => {
    const fresh = await cluster();
    return (await fresh.ask({ type: 'outcome', at: await give(fresh, command) })).changes;
  };
  expect(await changesOf({ type: 'start', node: 1 })).toEqual([]);
  expect(await changesOf({ type: 'setLink', from: 1, to: 2, state: 'cut' })).toEqual([
    'link from 1 to 2 goes from open to disconnected',
  ]);
  expect(await changesOf({ type: 'disconnect', node: 1, peer: 2 })).toEqual([
    'link 1–2 goes from open to disconnected',
  ]);
  const until: Command = { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 20_000 };
  await give(tab, { type: 'crash', node: 1 });
  const end = await give(tab, until);
  const { changes, sentence } = await tab.ask({ type: 'outcome', at: end });
  expect(changes.slice(0, 4)).toEqual([
    'leader goes from 1 to 2',
    'leader epoch goes from 0 to 1',
    'partition epoch goes from 0 to 1',
    'ISR goes from {1, 2, 3} to {2, 3}',
  ]);
  expect(sentence).toMatch(/^Broker 2 is elected leader/);
});

test('what an unclean election changes at the controller is named whole', async () => {
  const tab = await cluster();
  await give(tab, produce('a', 'all'));
  for (const node of [3, 2, 1]) await give(tab, { type: 'crash', node });
  await give(tab, { type: 'advanceClock', ms: 30_000 });
  await give(tab, { type: 'start', node: 3 });
  await give(tab, { type: 'advanceClock', ms: 20_000 });
  await give(tab, { type: 'electLeader', election: 'unclean' });
  const end = await give(tab, { type: 'advanceClock', ms: 500 });
  const { changes } = await tab.ask({ type: 'outcome', at: end });
  expect(changes).toEqual([
    'leader goes from none to 3',
    'leader epoch goes from 1 to 2',
    'partition epoch goes from 4 to 5',
    'ISR goes from {} to {3}',
    'the set of eligible leader replicas goes from {1} to {}',
    'last known leader goes from 1 to none',
    'leader state goes from recovered to recovering',
    'the clock advances by 500 ms',
  ]);
});

test('the picture does not wait for a preview', async () => {
  const tab = await cluster();
  const answered: string[] = [];
  const note = (what: string) => () => {
    answered.push(what);
  };
  const long: Command = { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 600_000 };
  const looked = preview(tab, long);
  await Promise.all([
    looked.then(note('preview')),
    tab.ask({ type: 'frames', from: 0, to: 1, columns: 8 }).then(note('frames')),
    tab.ask({ type: 'overview', columns: 8 }).then(note('overview')),
  ]);
  expect(answered).toEqual(['frames', 'overview', 'preview']);
});

test('the commands of a run can be given again with routine shown, at the same step', async () => {
  const tab = await cluster();
  await give(tab, produce('a', 'all'));
  const at = await give(tab, { type: 'advanceClock', ms: 3_000 });
  await give(tab, { type: 'crash', node: 2 });
  const config = { ...(await tab.ask({ type: 'branch', after: at })).run.config };
  const kafka = { ...settingsOf(config), showRoutine: true };
  const copy = { type: 'createRun', title: 'Loud', modelId: 'kafka', scenarioId: null } as const;
  const { run, frame } = await tab.ask({ ...copy, config: { ...config, kafka }, copyAt: at });
  expect(run).toMatchObject({ steps: 2, title: 'Loud' });
  expect(run.frames).toBeGreaterThan(at + 30);
  expect(frame).toBe(run.commands.find(({ step }) => step === 2)?.frame);
  const { sentences } = await tab.ask({ type: 'sentences', from: 0, to: run.frames });
  expect(sentences.filter(({ kind }) => kind === 'Routine').length).toBeGreaterThan(30);
});
