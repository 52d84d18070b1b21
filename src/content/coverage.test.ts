import { describe, expect, it } from 'vitest';
import { scenarios } from './catalogue';
import { ONE_MINUTE } from './one-minute';
import { SITUATIONS } from '#documents/lessons/situations';

const kafka = scenarios.filter(({ modelId }) => modelId === 'kafka');

/** What all of Kafka's scenarios teach, taken together. */
describe('Kafka’s scenarios', () => {
  it('each name their sources, and all but the overview have a question', () => {
    for (const { id, sources = [], steps } of kafka) {
      expect(sources.length, `the “sources” of ${id}`).toBeGreaterThan(0);
      expect(
        steps.some(({ question }) => question !== undefined),
        id,
      ).toBe(id !== ONE_MINUTE.scenarioId);
    }
  });

  it.each(SITUATIONS)('play %s', (id) => {
    const covering = kafka.filter(({ covers = [] }) => covers.includes(id));
    expect(covering.map((scenario) => scenario.id)).not.toEqual([]);
  });
});
