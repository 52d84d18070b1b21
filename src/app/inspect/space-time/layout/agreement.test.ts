import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { caseCount, SEED } from '#testing/random-cases';
import { scenarioIds } from '#worker/testing/opened';
import type { SpaceTime } from '#sim/engine/space-time';
import type { FrameData } from '#analysis/reports/index';
import { isShown } from './message-words';
import { isDelayed } from '#sim/engine/is-delayed';
import { arrowState, isDelayedAt } from './arrows';
import { frameSpacing, spaceTimeLayout } from './layout';
import { pageAround } from './pages';
import { sceneOf, type Scene } from './scene';
import { played, SIZES, sizeFor } from './testing/pages';

const TRIES = 8;

/** The same numbers for the same seed, spread over [0, below). */
function numbers(seed: string): (below: number) => number {
  let state = Array.from(seed).reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) >>> 0, 7);
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

function covers(
  { begins, ends }: { begins: number | null; ends: number | null },
  frame: number,
): boolean {
  return (begins ?? -1) <= frame && frame < (ends ?? Infinity);
}

/** What the picture says of a frame. */
function drawnAt({ outline, lines, flags, arrows }: Scene, frame: number) {
  const isr = outline.sets.find((set) => covers(set, frame))?.isr;
  const bands = lines.bands.filter((band) => covers(band, frame));
  const leads = bands.filter(({ state }) => state.look === 'leads');
  const believes = bands.filter(({ state }) => state.look === 'believes');
  const flag = flags.findLast((each) => each.frame <= frame);
  return {
    isr,
    leads: leads.map(({ node, state }) => [node, state.epoch]),
    believes: believes.map(({ node, state }) => [node, state.epoch]),
    epochs: bands.flatMap(({ node, state }) => (state.epoch === null ? [] : [[node, state.epoch]])),
    highWatermark: flag === undefined ? null : { broker: flag.broker, value: flag.highWatermark },
    underWay: arrows
      .map(({ journey }) => journey)
      .filter((journey) => arrowState(journey, frame) === 'underWay'),
  };
}

/** The same of a frame as the stage has it. */
function staged({ view }: FrameData) {
  const running = view.brokers.filter(({ state }) => state === 'running');
  const leading = running.filter(({ brokerId, internals }) =>
    internals === null ? view.partition.leader === brokerId : internals.role === 'leader',
  );
  const epochOf = ({ believes }: (typeof running)[number]): number =>
    believes?.leaderEpoch ?? view.partition.leaderEpoch;
  const isRegistered = ({ brokerId }: (typeof running)[number]): boolean =>
    view.partition.leader === brokerId;
  const hasReplica = ({ brokerId, internals }: (typeof running)[number]): boolean =>
    view.partition.replicas.includes(brokerId) || internals?.role !== 'none';
  return {
    leads: leading.filter(isRegistered).map((each) => [each.brokerId, epochOf(each)]),
    believes: leading
      .filter((each) => !isRegistered(each))
      .map((each) => [each.brokerId, epochOf(each)]),
    epochs: running.filter(hasReplica).map((each) => [each.brokerId, epochOf(each)]),
  };
}

/** Ids of the messages that a frame's own view has to show. */
function stagedMessages({ view }: FrameData): readonly number[] {
  return view.messages
    .filter((message) => isShown(message, isDelayed(message, view.nowMs)))
    .map(({ id }) => id)
    .sort((one, other) => one - other);
}

function underWayIn({ journeys }: SpaceTime, frame: number): readonly number[] {
  return journeys
    .filter((journey) => arrowState(journey, frame) === 'underWay')
    .map(({ id }) => id)
    .sort((one, other) => one - other);
}

const anyScenario = fc.noBias(fc.constantFrom(...scenarioIds('kafka')));

describe.each([
  ...(await fc.sample(anyScenario, { seed: SEED, numRuns: caseCount(8) })),
  'shrink-recover-fence',
  'acked-and-lost',
  'restart-and-promote',
])('%s', (scenarioId) => {
  it('tells at any frame what the stage tells', async () => {
    const run = await played(scenarioId);
    const next = numbers(`${SEED} ${scenarioId}`);
    for (let time = 0; time < TRIES; time += 1) {
      const index = next(run.frames);
      const size = SIZES[next(SIZES.length)] ?? SIZES[0];
      const frame = await run.frame(index);
      const { brokers } = await run.page(0, 1);
      const desktop = sizeFor(size, { brokers, hasController: frame.view.capabilities.controller });
      const page = pageAround(index, {
        count: frameSpacing(desktop, 8 + next(60)),
        frames: run.frames,
      });
      const data = await run.page(page.from, page.to);
      const count = page.to - page.from;
      const scene = sceneOf(data, spaceTimeLayout(desktop, page, count));
      const says = drawnAt(scene, index);
      const where = `frame ${index} of page ${page.from} to ${page.to}`;
      expect(says.isr, where).toEqual(frame.view.partition.isr);
      expect(says, where).toMatchObject(staged(frame));
      expect(underWayIn(data, index), where).toEqual(
        frame.view.messages.map(({ id }) => id).sort((one, other) => one - other),
      );
      const drawn = says.underWay.filter((journey) =>
        isShown(journey, isDelayedAt(journey, index)),
      );
      expect(
        drawn.map(({ id }) => id).sort((one, other) => one - other),
        where,
      ).toEqual(stagedMessages(frame));
      const [leads] = says.leads;
      if (leads !== undefined && says.highWatermark !== null) {
        expect(says.highWatermark, where).toEqual({
          broker: leads[0],
          value: frame.view.partition.highWatermark,
        });
      }
    }
  });
});

it('shows the first high watermark and each that follows', async () => {
  const run = await played('slow-follower');
  const data = await run.page(0, run.frames);
  const desktop = sizeFor(SIZES[1], data);
  const { flags } = sceneOf(
    data,
    spaceTimeLayout(desktop, { from: 0, to: run.frames }, run.frames),
  );
  expect(flags.map(({ highWatermark }) => highWatermark)).toEqual([0, 1, 3]);
});
