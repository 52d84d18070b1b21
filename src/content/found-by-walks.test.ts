import { assert, describe, expect, it } from 'vitest';
import { play } from '#sim/models/kafka/testing/player';
import { search, withBehaviour } from '#sim/models/kafka/testing/search';
import { shrink } from '#sim/models/kafka/testing/shrink';
import { VIOLATIONS } from '#sim/models/kafka/testing/violations';
import { scenarios } from './catalogue';

/** Only the last walks of a search are taken again. `npm run walks` takes all. */
const WALKS_MAX = 2;

const kept = scenarios.filter(
  ({ chapter }) => chapter === 'Counterexamples found by random testing',
);

describe('random walks with one older rule', () => {
  it.each(VIOLATIONS)(
    '$switched: walk $walks of seed $seed breaks $invariant, and shrinks to $scenario',
    async (violation) => {
      const { seed, walks, invariant } = violation;
      const find = await search(violation, {
        seed,
        skip: Math.max(0, walks - WALKS_MAX),
        walksMax: WALKS_MAX,
      });
      assert(find !== null, 'no walk violates the invariant: search again with npm run walks');
      expect(find.walks).toBe(walks);

      const { config, commands } = shrink(violation, find);
      expect(play(config, commands).violations.map((broken) => broken.invariant)).toContain(
        invariant,
      );
      expect(play(withBehaviour(config, {}), commands).violations).toEqual([]);

      const scenario = kept.find(({ id }) => id === violation.scenario);
      expect(scenario?.config).toEqual(config);
      expect(scenario?.steps.map(({ command }) => command)).toEqual(commands);
    },
  );

  it('have found every scenario of their chapter', () => {
    expect(kept.map(({ id }) => id).toSorted()).toEqual(
      VIOLATIONS.map(({ scenario }) => scenario).toSorted(),
    );
  });
});
