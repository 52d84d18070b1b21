import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { ARTBOARDS } from '../artboards/artboards';
import { marksAtRest } from '../motion/between';
import { picturesOn } from '../pictures';
import { framesOf } from '../testing/frames';
import { LEGEND } from './legend';

// The other tests of the stage draw the scenarios, so they never see a mark that no scenario has.
test('some scenario draws each mark of the legend', async () => {
  const undrawn = new Set<string>(LEGEND.map(({ name }) => name));
  // Only the log reader has the first, and only a stage with controls has the second.
  for (const name of ['offsets', 'handle']) undrawn.delete(name);
  const pictureAt = picturesOn(ARTBOARDS.wide);
  for (const { id } of scenarios) {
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
