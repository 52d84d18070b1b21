import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { ARTBOARDS } from '../artboards/artboards';
import { marksAtRest } from '../motion/between';
import { picturesOn } from '../pictures';
import { framesOf } from '../testing/frames';
import { LEGEND } from './legend';

/** These have every mark between them, so the search rarely needs the rest of the catalogue. */
const VARIED = [
  'minimal-fenced-broker-election',
  'minimal-data-loss-without-elr',
  'minimal-log-divergence',
  'minimal-stale-broker-epoch',
  'fetch-without-epoch',
  'fetch-with-stale-broker-epoch',
  'write-during-controlled-shutdown',
  'follower-behind-the-log-start',
  'throttle-too-low',
  'slow-disk-flapping',
];

// The other tests of the stage draw the scenarios, so they never see a mark that no scenario has.
test('some scenario draws each mark of the legend', async () => {
  const undrawn = new Set<string>(LEGEND.map(({ name }) => name));
  // Only the log reader has the first, and only a stage with controls has the second.
  for (const name of ['offsets', 'handle']) undrawn.delete(name);
  const pictureAt = picturesOn(ARTBOARDS.wide);
  for (const id of new Set([...VARIED, ...scenarios.map((each) => each.id)])) {
    const frames = await framesOf(id);
    for (const [at, frame] of frames.entries()) {
      const moment = { before: frames[at - 1] ?? null, frame };
      for (const phase of [...frame.transition.phases.keys(), Infinity])
        for (const { name } of marksAtRest(
          pictureAt(moment, phase, phase === Infinity),
          ARTBOARDS.wide,
        ))
          undrawn.delete(name);
    }
    if (undrawn.size === 0) break;
  }
  expect([...undrawn]).toEqual([]);
});
