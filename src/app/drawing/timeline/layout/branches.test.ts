import { describe, expect, it } from 'vitest';
import type { RunBranch } from '#worker/protocol/index';
import { branchPoints, branchButtons } from './branches';
import { frameScale } from './scale';

const family: readonly RunBranch[] = [
  { runId: 'root', title: 'Root', parentId: null, parentFrame: null, frames: 11 },
  { runId: 'a', title: 'A', parentId: 'root', parentFrame: 5, frames: 14 },
  { runId: 'b', title: 'B', parentId: 'a', parentFrame: 8, frames: 9 },
  { runId: 'c', title: 'C', parentId: 'root', parentFrame: 3, frames: 6 },
];
const pointsOf = (runId: string): Record<string, number> =>
  Object.fromEntries(
    branchPoints(family, runId).map(({ run, divergesAfter }) => [run.runId, divergesAfter]),
  );

describe('branchPoints', () => {
  it('is the last frame that two runs share', () => {
    expect(pointsOf('root')).toEqual({ a: 5, b: 5, c: 3 });
    expect(pointsOf('a')).toEqual({ root: 5, b: 8, c: 3 });
    expect(pointsOf('b')).toEqual({ root: 5, a: 8, c: 3 });
    expect(pointsOf('c')).toEqual({ root: 3, a: 3, b: 3 });
  });

  it('leaves out runs of another family and a run that is its own parent', () => {
    const odd = [
      ...family,
      { runId: 'x', title: 'X', parentId: 'gone', parentFrame: 2, frames: 4 },
      { runId: 'y', title: 'Y', parentId: 'y', parentFrame: 2, frames: 4 },
    ];
    expect(branchPoints(odd, 'root').map(({ run }) => run.runId)).toEqual(['a', 'b', 'c']);
  });
});

describe('branchButtons', () => {
  const buttons = (runId: string, width: number, until = 11): unknown[] =>
    branchButtons(
      branchPoints(family, runId),
      frameScale({ left: 0, width, frames: 11 }),
      until,
    ).map(({ run, x, label }) => [run.runId, x, label]);

  it('puts a button where each run diverges, and leaves out one that would cover another', () => {
    expect(buttons('root', 1100)).toEqual([
      ['c', 350, 'C'],
      ['a', 550, 'A'],
    ]);
  });

  it('names the root as the original run, and shows only the icon if that does not fit', () => {
    expect(buttons('a', 1100)).toContainEqual(['root', 550, 'Original run']);
    expect(buttons('a', 220)).toContainEqual(['root', 110, null]);
  });

  it('hides runs that diverge in the hidden frames', () => {
    expect(buttons('root', 1100, 5)).toEqual([['c', 350, 'C']]);
  });
});
