import { describe, expect, it } from 'vitest';
import { variantOf, type Variant } from './variant';

const VARIANTS = Array.from({ length: 50 }, (_, name) => variantOf('paged-again', String(name)));

describe('a variant', () => {
  it('stays the same for its name, because links and homework carry only the name', () => {
    expect(variantOf('paged-again', 'Ada Lovelace')).toMatchInlineSnapshot(`
      {
        "coin": false,
        "distraction": {
          "atMs": 8000,
          "broker": 2,
          "kind": "restart",
          "peer": 3,
        },
        "faultAtMs": 59000,
        "main": {
          "minInsyncReplicas": 2,
          "name": "invoices",
          "replicas": [
            [
              3,
              4,
              2,
            ],
            [
              1,
              2,
              3,
            ],
            [
              2,
              3,
              1,
            ],
            [
              4,
              2,
              3,
            ],
          ],
        },
        "roles": {
          "a": 4,
          "b": 2,
          "c": 3,
          "d": 1,
        },
        "shuffled": [
          1,
          3,
          2,
          4,
        ],
        "side": {
          "minInsyncReplicas": 1,
          "name": "sessions",
          "replicas": [
            [
              2,
              1,
            ],
            [
              3,
              4,
            ],
            [
              4,
              2,
            ],
            [
              1,
              3,
            ],
          ],
        },
        "uptimeMs": 532800000,
        "zones": [
          "c",
          "a",
          "b",
          "c",
        ],
      }
    `);
  });

  it('ignores case, spacing and the form of an accent', () => {
    expect(variantOf('paged-again', '  ZOE\u0308   Li ')).toEqual(
      variantOf('paged-again', 'zo\u00EB li'),
    );
  });

  it('differs between the drills of one name', () => {
    expect(variantOf('paged-again', 'Ada')).not.toEqual(variantOf('a-long-wait', 'Ada'));
  });

  it.each<[string, number, (variant: Variant) => unknown]>([
    ['placement', 40, ({ main, side }) => [main.replicas, side.replicas]],
    ['zones', 15, ({ zones }) => zones],
    ['time of the fault', 15, ({ faultAtMs }) => faultAtMs],
    ['kind of distraction', 3, ({ distraction }) => distraction.kind],
    ['broker of the distraction', 4, ({ distraction }) => distraction.broker],
  ])('varies the %s: 50 names give at least %i', (_, least, read) => {
    const values = new Set(VARIANTS.map((variant) => JSON.stringify(read(variant))));
    expect(values.size).toBeGreaterThanOrEqual(least);
  });
});
