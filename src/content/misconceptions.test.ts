import { describe, expect, it } from 'vitest';
import { nonStandardWording } from '#i18n/testing/dialect';
import { MISCONCEPTION_IDS } from '#lessons/misconception-ids';
import beliefs from '#texts/beliefs';
import { misconceptionOf } from './misconceptions';

const BELIEF_MAX = 120;
const RIGHT_MAX = 260;
const all = MISCONCEPTION_IDS.map((id) => [id, misconceptionOf(id)] as const);

describe('misconceptions', () => {
  it('are M01 to M45, in order', () => {
    const ids = Array.from({ length: 45 }, (_, index) => `M${String(index + 1).padStart(2, '0')}`);
    expect(all.map(([id]) => id)).toEqual(ids);
    expect(Object.keys(beliefs())).toEqual(ids);
  });

  it('spell out ELR where they use it', () => {
    const unexplained = all.filter(
      ([, { belief, right }]) =>
        `${belief} ${right}`.includes('ELR') && !/eligible leader replicas? \(ELR\)/.test(right),
    );
    expect(unexplained.map(([id]) => id)).toEqual([]);
  });

  it('each have a short, distinct belief and correction in standard terms', () => {
    const texts = all.flatMap(([, { belief, right }]) => [belief, right]);
    expect(new Set(texts).size).toBe(texts.length);
    for (const [id, { belief, right }] of all) {
      expect(belief.length, id).toBeLessThanOrEqual(BELIEF_MAX);
      expect(right.length, id).toBeLessThanOrEqual(RIGHT_MAX);
      for (const text of [belief, right]) {
        expect(text, id).toMatch(/^([A-Z]|acks|min).*[.]$/);
        expect(text, id).not.toMatch(/!|\s\s|["']/);
        expect(nonStandardWording(text), id).toEqual([]);
      }
    }
  });
});
