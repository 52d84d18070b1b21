import { expect, test, vi } from 'vitest';
import type { Command } from '#sim/core/command';
import type { TrackHandle } from '#sim/engine/track-handle';
import { modelOf } from '#sim/models/index';
import { openTrack } from '#sim/models/load';
import { previewResponse } from './preview';

const clock = (ms: number): Command => ({ type: 'advanceClock', ms });
const crash = (node: number): Command => ({ type: 'crash', node });
const write = (acks: string, to = {}): Command => ({ type: 'produce', acks, values: ['a'], ...to });
const PAUSE: Command = { type: 'pause', node: 3 };
const producer = (intervalMs: number, acks = 'all'): Command => ({
  type: 'configureProducer',
  client: 'producer',
  intervalMs,
  config: { acks },
});
const UNTIL_ELECTION: Command = {
  type: 'runUntil',
  until: { kind: 'leaderChange' },
  limitMs: 600_000,
};

async function after(commands: readonly Command[], modelId = 'kafka'): Promise<TrackHandle> {
  const track = await openTrack(modelId, modelOf(modelId).defaultConfig);
  for (const command of commands) track.perform(command);
  return track;
}

function preview(track: TrackHandle, command: Command, withinMs?: number) {
  return previewResponse(track, { command, after: track.frameCount - 1, withinMs });
}

type Case = readonly [summary: string | RegExp, before: readonly Command[], command: Command];

test.each<Case>([
  [/^Broker 3 leaves the ISR after about \d+ s\.$/, [], crash(3)],
  ['Broker 2 becomes the leader.', [], { type: 'shutdown', broker: 1 }],
  [
    /^Broker 3 joins the ISR after about \d s\.$/,
    [crash(3), clock(12_000)],
    { type: 'start', node: 3 },
  ],
  ['The partition ends up on brokers 3 and 2.', [], { type: 'reassign', replicas: [3, 2] }],
  ['The write is acknowledged.', [], write('all')],
  [/^The write is acknowledged after about \d+ s\.$/, [PAUSE], write('all')],
  ['The write is rejected with NOT_LEADER_OR_FOLLOWER.', [], write('1', { broker: 2 })],
  [
    'The write is rejected with NOT_ENOUGH_REPLICAS.',
    [crash(2), crash(3), clock(12_000)],
    write('all'),
  ],
  ['The write is not acknowledged within 60 s.', [PAUSE], write('1', { broker: 3 })],
  ['The write is sent, and the producer expects no response.', [PAUSE], write('0', { broker: 3 })],
  [/^No preferred leader election was needed/, [], { type: 'electLeader', election: 'preferred' }],
  [/from 2 to 1\.$/, [], { type: 'alterConfig', name: 'min.insync.replicas', value: 1 }],
  [
    'The request gets no response within 60 s.',
    [{ type: 'pause', node: 'controller' }],
    { type: 'electLeader', election: 'unclean' },
  ],
  [/broker 1 is not down/, [], { type: 'start', node: 1 }],
  ['The controller is paused.', [], { type: 'pause', node: 'controller' }],
  // The election would come without the command too.
  [
    /^Broker 3 is disconnected from a client/,
    [crash(1)],
    { type: 'disconnect', node: 3, peer: 'client' },
  ],
  ['Broker 3 stays in the ISR.', [PAUSE, clock(3_000)], { type: 'resume', node: 3 }],
  [
    /^Broker 2 becomes the leader after about \d+ s, and acknowledged records are lost\.$/,
    [producer(1_000, '1'), clock(2_000)],
    { type: 'disconnect', node: 1 },
  ],
  [
    /^Broker 2 leaves the ISR.*, and writes are rejected with NOT_ENOUGH_REPLICAS\.$/,
    [crash(3), clock(12_000), producer(1_000), clock(1_500)],
    { type: 'shutdown', broker: 2 },
  ],
  [
    'Broker 3 becomes the leader, and acknowledged records are lost.',
    [
      crash(3),
      clock(12_000),
      write('all'),
      clock(100),
      crash(1),
      crash(2),
      { type: 'start', node: 3 },
      clock(20_000),
    ],
    { type: 'electLeader', election: 'unclean' },
  ],
  ['Broker 2 becomes the leader.', [write('all'), clock(100)], { type: 'shutdown', broker: 1 }],
  ['The leader and the ISR do not change in the next 100 ms.', [], clock(100)],
  ['A write fails with NOT_LEADER_OR_FOLLOWER.', [write('1', { broker: 2 })], clock(100)],
  [/^Broker 2 becomes the leader after about \d+ s\.$/, [crash(1)], UNTIL_ELECTION],
  ['The leader and the ISR do not change in the next 60 s.', [], UNTIL_ELECTION],
])('Kafka: %s', async (summary, before, command) => {
  const said = preview(await after(before), command).summary;
  if (typeof summary === 'string') expect(said).toBe(summary);
  else expect(said).toMatch(summary);
});

test.each<Case>([
  ['Broker 2 becomes the leader.', [], { type: 'promote', broker: 2 }],
  [
    'Broker 2 becomes the leader, and acknowledged records are lost.',
    [write('1')],
    { type: 'promote', broker: 2 },
  ],
  ['Broker 2 leaves the ISR.', [], { type: 'removeFromIsr', broker: 2 }],
  ['The write is appended and waits for the followers to fetch it.', [], write('all')],
  ['A waiting write is acknowledged.', [write('all')], { type: 'fetchFollowers' }],
  [
    'Broker 1 is the leader, so it cannot leave the ISR (VALUE_ERROR).',
    [],
    { type: 'removeFromIsr', broker: 1 },
  ],
])('MiniKafka: %s', async (summary, before, command) => {
  expect(preview(await after(before, 'minikafka'), command).summary).toBe(summary);
});

test('the time in a preview is the time that the run then takes', async () => {
  const track = await after([producer(2_000), clock(5_000)]);
  const { summary, sentences } = preview(track, crash(1));
  const fromMs = track.end.view.nowMs;
  track.perform(crash(1));
  track.perform(UNTIL_ELECTION);
  const { nowMs, partition } = track.end.view;
  const seconds = Math.round((nowMs - fromMs) / 1_000);
  expect(summary).toBe(`Broker ${partition.leader} becomes the leader after about ${seconds} s.`);
  expect(sentences[0]).toBe('Broker 1 crashes.');
  expect(sentences.at(-1)).toContain('becomes the leader');
});

test('a preview looks no further than it is asked to', async () => {
  expect(preview(await after([]), crash(1), 5_000).summary).toBe('Broker 1 crashes.');
});

test('a message is named as on the stage', async () => {
  const track = await after([write('1'), clock(3)]);
  const message = track.end.view.messages.find(({ kind }) => kind === 'FetchReply')?.id ?? -1;
  expect(preview(track, { type: 'deliverMessage', message }).summary).toMatch(
    /^The Fetch response from broker 1 to broker \d is delivered\.$/,
  );
});

test('a busy run is followed for only a few thousand events, and few of them are listed', async () => {
  const track = await after([producer(10), clock(1_000)]);
  const looks = vi.spyOn(track, 'preview');
  preview(track, { type: 'pause', node: 'controller' });
  const counts = looks.mock.results.map(({ value }) => (value as unknown[]).length);
  expect(Math.max(...counts)).toBeLessThanOrEqual(3_000);
  const { sentences, omitted } = preview(track, {
    type: 'disconnect',
    node: 3,
    peer: 'controller',
  });
  expect(sentences).toHaveLength(9);
  expect(omitted).toBeGreaterThan(1_000);
});
