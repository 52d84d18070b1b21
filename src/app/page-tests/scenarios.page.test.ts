import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Expectation } from '#documents/lessons/scenario';
import { caseCount } from '#testing/random-cases';
import { alerts, load, open } from '../testing/user';

/** What the accessible description of the stage must contain if a scenario's check holds. */
function expectedPhrases(expected: Expectation): readonly RegExp[] {
  const { isr, leader, highWatermark, logEndOffset, partitionEpoch, elr } = expected;
  const phrases: RegExp[] = [];
  if (isr !== undefined) phrases.push(new RegExp(`In-sync replicas: ${isr.join(', ') || 'none'};`));
  if (leader !== undefined)
    phrases.push(
      leader === null
        ? /The partition has no leader\./
        : new RegExp(`Broker ${leader} is the leader in epoch`),
    );
  if (highWatermark !== undefined) phrases.push(new RegExp(`High watermark ${highWatermark}\\.`));
  for (const [broker, end] of Object.entries(logEndOffset ?? {}))
    phrases.push(new RegExp(`broker ${broker} at ${end}[,.]`));
  if (partitionEpoch !== undefined)
    phrases.push(new RegExp(`Partition epoch ${partitionEpoch}\\.`));
  if (elr !== undefined)
    phrases.push(new RegExp(`Eligible leader replicas: ${elr.join(', ') || '(none|off)'}\\.`));
  return phrases;
}

const CHECKS = scenarios.flatMap(({ modelId, id, title, checks }) =>
  checks
    .map(({ after, expect: expected }) => ({
      url: `#/${modelId}/${id}/${encodeURIComponent(after)}`,
      title,
      phrases: expectedPhrases(expected),
    }))
    .filter(({ phrases }) => phrases.length > 0),
);

test('at a check of a scenario, the stage describes the expected state', async () => {
  // An embed draws the stage without the rest of the page.
  await load('?embed=1&parts=stage#/kafka/slow-follower');
  await fc.assert(
    fc.property(fc.noBias(fc.constantFrom(...CHECKS)), async ({ url, title, phrases }) => {
      await open(url);
      const description = [...document.querySelectorAll('svg.stage, svg.stage [aria-label]')]
        .map((part) => part.getAttribute('aria-label'))
        .join('\n');
      expect(alerts()).toEqual([]);
      expect(document.title).toContain(title);
      expect(phrases.filter((phrase) => !phrase.test(description))).toEqual([]);
    }),
    { numRuns: caseCount(20) },
  );
});
