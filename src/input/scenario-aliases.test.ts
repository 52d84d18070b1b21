import { expect, test } from 'vitest';
import { comparisonHash, sourceOf } from '#app/ui/routes/comparison-route';
import { parseRoute, scenarioHash } from '#app/ui/routes/route';
import { cli } from '#cli/testing/terminal';
import { scenarioLoaders } from '#content/scenario-loaders';
import { SCENARIO_ALIASES } from './scenario-aliases';

const [ID, ALIAS] = ['elected-unawares', 'minimal-fenced-broker-election'];

test('every alias belongs to a scenario, and no other scenario has its name', () => {
  expect([...SCENARIO_ALIASES.keys()].filter((id) => !scenarioLoaders.has(id))).toEqual([]);
  const names = [...scenarioLoaders.keys(), ...SCENARIO_ALIASES.values()];
  expect(new Set(names).size).toBe(names.length);
});

test('a new link has the alias, and both names lead to the id', () => {
  for (const [scenarioId, alias] of SCENARIO_ALIASES) {
    const place = { modelId: 'kafka', scenarioId, at: 3 };
    expect(scenarioHash(place)).toBe(`#/kafka/${alias}/3`);
    for (const name of [scenarioId, alias])
      expect(parseRoute(`#/kafka/${name}/3`)).toEqual({ kind: 'scenario', ...place });
  }
});

test('a comparison’s link has the aliases of both sides', () => {
  const hash = comparisonHash({ runId: `${ID}@0`, scenarioId: ID, isOwn: false }, 'two-copies');
  expect(hash).toBe(`#/compare/${ALIAS}~retry-creates-duplicate`);
  expect(sourceOf({ page: 'compare', id: hash.replace('#/compare/', '') })).toEqual({
    kind: 'runs',
    run: ID,
    other: 'two-copies',
  });
});

test('the command line accepts an alias, links to it, and lists the id', async () => {
  const byAlias = await cli(['run', `https://example.org/#/kafka/${ALIAS}/3`]);
  expect(byAlias).toMatchObject({ code: 0, stdout: (await cli(['run', ID])).stdout });
  expect((await cli(['link', ID])).stdout).toContain(`#/kafka/${ALIAS}/0`);
  const { stdout } = await cli(['run', '--list']);
  expect([stdout.includes(ID), stdout.includes(ALIAS)]).toEqual([true, false]);
});
