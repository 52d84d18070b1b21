import { expect, test } from 'vitest';
import { parseRoute, splitDisplay } from '#app/ui/routes/route';
import { scenarios } from '#content/catalogue';
import { openTab } from '#worker/testing/worlds';
import { distinct, RELEASES } from './release';

const released = distinct(
  RELEASES.flatMap(({ scenarios, talkOnly, runIds }) =>
    [...scenarios, ...talkOnly].map(({ modelId, id, frames, beats }) => ({
      modelId,
      id,
      frames,
      beats,
      runId: runIds[id],
    })),
  ),
);

test.each(released)(
  '$id keeps its released commands, frame count and step labels',
  async ({ modelId, id, frames, beats, runId }) => {
    const tab = openTab({ scenarios });
    const { run } = await tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
    expect(run).toMatchObject({ modelId, frames, runId });
    // A lesson may gain steps, and the released ones keep their order.
    const kept = run.steps.filter(({ label }) => beats.some(([released]) => released === label));
    expect(kept.map(({ label, frame }) => [label, frame])).toEqual(beats);
    for (const [at, frame] of [...beats, [frames - 1, frames - 1] as const]) {
      const route = parseRoute(`#/${modelId}/${id}/${encodeURIComponent(at)}`);
      expect(route).toEqual({ kind: 'scenario', modelId, scenarioId: id, at });
      const opened = await tab.ask({ type: 'openScenario', scenarioId: id, at });
      expect(opened.frame, String(at)).toBe(frame);
    }
  },
);

test.each(
  distinct(RELEASES.flatMap(({ scenarios }) => scenarios)).filter(
    ({ alias }) => alias !== undefined,
  ),
)('the alias $alias leads to $id', ({ modelId, id, alias = '' }) => {
  expect(parseRoute(`#/${modelId}/${alias}/3`)).toEqual({
    kind: 'scenario',
    modelId,
    scenarioId: id,
    at: 3,
  });
});

test.each([
  ...['kips', 'questions', 'fidelity', 'glossary', 'transcript', 'playlists'],
  ...['library', 'chapter', 'check', 'logs', 'versus', 'compare', 'handout', 'rules', 'recap'],
  ...['drills', 'homework', 'grade', 'teach', 'your-cluster'],
])('#/%s is a page', (page) => {
  expect(parseRoute(`#/${page}`)).toMatchObject({ place: { page, id: null } });
});

test('a URL selects the space-time view', () => {
  expect(splitDisplay('#/kafka/slow-follower/38?view=space-time').view).toBe('space-time');
});
