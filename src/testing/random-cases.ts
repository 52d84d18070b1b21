// Every test that draws random cases takes their number and their seed from here, so that `npm run search` can change both.
import { wholeOption } from './whole-option.ts';

/** How many times as many cases as usual each property tries. */
export const COUNT = wholeOption('COUNT', process.env['COUNT'] ?? '1', 1);

/** Fixed unless it is given, so that a test fails only because of a change. */
export const SEED = wholeOption('SEED', process.env['SEED'] ?? '1');

/** The number of cases for a property that usually tries `usual` of them. */
export function caseCount(usual: number): number {
  return usual * COUNT;
}

/** One seed for each case of a test that has its own generator. The first is `SEED`, so `SEED` also repeats any of them. */
export function seeds(usual: number): number[] {
  return Array.from({ length: caseCount(usual) }, (_, index) => SEED + index);
}
