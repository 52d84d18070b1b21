import { expect, test } from 'vitest';
import { defined } from '../../../../core/testing/defined';
import { experimentCommands } from '../../../../engine/experiments';
import { openTrack } from '../../../../models/load';
import { newSandbox } from '../new-sandbox';
import { conclusionOf } from './conclusion';

test.each([
  ['1', '1 acknowledged record was lost.'],
  ['all', 'No acknowledged record was lost.'],
])('a crash at the worst moment with acks=%s concludes after the failover', async (acks, loss) => {
  const experiment = 'worstMomentCrash';
  const track = await openTrack('kafka', newSandbox().config);
  track.perform({ type: 'configureProducer', client: 'producer', config: { acks } });
  track.perform({ type: 'advanceClock', ms: 3_000 });
  const before = defined(track.end.view.clients).scoreboard;
  for (const command of defined(experimentCommands(track, track.commands.length, experiment))) {
    track.perform(command);
  }
  const lastFrame = track.frameCount - 1;
  track.perform({ type: 'advanceClock', ms: 20_000 });
  const [first] = Array.from(track.frames({ from: 0, to: track.frameCount })).flatMap(
    ({
      index,
      after: {
        view,
        history: { produceRequests },
      },
    }) =>
      conclusionOf(
        { experiment, before, lastFrame, runId: '' },
        { index, view, produceRequests },
      ) ?? [],
  );
  expect(first).toContain(loss);
  expect(first).toMatch(/Writes paused for \d/);
});
