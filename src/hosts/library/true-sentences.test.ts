// A sentence about an event must hold in its own run, also under the rules of an older version.
import { memoize } from 'es-toolkit';
import { expect, test } from 'vitest';
import { brokerOf, isUp, linkOf } from '#sim/core/view';
import type { Frame } from '#sim/engine/frame';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import { seeds } from '#testing/random-cases';
import { harmfulRun } from './testing/runs';

/** Whether a claim about a broker and a number holds, given the frames from its own on. */
type Check = (frames: readonly [Frame, ...Frame[]], broker: number, number: number) => boolean;

/** Until the broker registers again or is unfenced, it neither joins the ISR nor is elected. */
const staysOut: Check = ([, ...later], broker) => {
  for (const { event, before, after } of later) {
    const [was, is] = [before.view.partition, after.view.partition];
    const registered = after.view.controller?.brokers.find(({ brokerId }) => brokerId === broker);
    const isItsReturn =
      event.type === 'PartitionChanged' && event.cause === 'unfenced' && event.broker === broker;
    if (isItsReturn || (registered?.fenced === false && !registered.shuttingDown)) return true;
    if (is.isr.includes(broker) && !was.isr.includes(broker)) return false;
    if (is.leader === broker && was.leader !== broker) return false;
  }
  return true;
};

const CLAIMS: readonly (readonly [RegExp, Check])[] = [
  [/fences broker (\d)\. A fenced broker cannot/, staysOut],
  [/marks broker (\d) as shutting down\. It can no longer/, staysOut],
  [
    /Broker (\d) crashes and loses its unflushed records/,
    (frames, broker) =>
      frames.some(({ event }) => event.type === 'LogTruncated' && event.broker === broker),
  ],
  [
    /Broker (\d)(?:, the first active ISR member,)? becomes the leader/,
    ([{ after }], broker) => isUp(brokerOf(after.view, broker)?.state),
  ],
  [
    /elects broker (\d) .* although that broker is down/,
    ([{ after }], broker) => !isUp(brokerOf(after.view, broker)?.state),
  ],
  [
    /Broker (\d) shuts down cleanly.* writes a clean-shutdown marker/,
    ([{ after }], broker) => brokerOf(after.view, broker)?.internals?.cleanShutdown === true,
  ],
  [
    /Broker (\d) is isolated .* but not from clients/,
    ([{ after }], broker) => linkOf(after.view, broker, 'client') === undefined,
  ],
  [
    /Broker (\d) advances the high watermark from \d+ to (\d+)\. Every replica in the ISR/,
    ([{ after }], broker, offset) =>
      brokerOf(after.view, broker)?.internals?.isr.every(
        (member) => (brokerOf(after.view, member)?.log.endOffset ?? 0) >= offset,
      ) === true,
  ],
];

/** The claims that the sentences of a walk make, and the sentences that are false. */
const claimsOf = memoize(async (seed: number) => {
  const checked = new Set<RegExp>();
  const untrue: string[] = [];
  const run = await harmfulRun(seed);
  for (const track of eachPartition(run)) {
    const frames = track.frames({ from: 0, to: track.frameCount });
    // In the frames of other partitions, only time passes.
    for (const frame of frames.filter(({ event }) => event.type !== 'ClockAdvanced')) {
      const sentence = track.sentenceOf(frame.event, frame.before.view, frame.after.view);
      for (const [pattern, holds] of CLAIMS) {
        const [, broker, number] = pattern.exec(sentence) ?? [];
        if (broker === undefined) continue;
        checked.add(pattern);
        const isTrue = holds(
          [frame, ...frames.slice(frame.index + 1)],
          Number(broker),
          Number(number),
        );
        if (!isTrue) untrue.push(`walk ${seed}, frame ${frame.index}: ${sentence}`);
      }
    }
  }
  return { checked, untrue };
});

test.each(seeds(4))('what an event’s sentence claims is true of walk %i', async (seed) => {
  expect((await claimsOf(seed)).untrue).toEqual([]);
});

test('each claim is made in some walk, and is true there', async () => {
  let missing = CLAIMS.map(([pattern]) => pattern);
  for (let seed = 1; seed <= 600 && missing.length > 0; seed += 1) {
    const { checked, untrue } = await claimsOf(seed);
    expect(untrue).toEqual([]);
    missing = missing.filter((pattern) => !checked.has(pattern));
  }
  expect(missing).toEqual([]);
});
