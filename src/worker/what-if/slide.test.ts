import { expect, test } from 'vitest';
import { fitted, headed } from './slide';

test.each([16, 17, 18, 19, 20])(
  'a statement keeps its explanation of %i words under a heading',
  (count) => {
    const rest = `${'word '.repeat(count - 2)}counts.`;
    const reason = `No leader can be elected: every ${rest}`;
    expect(fitted(headed('Why writes waited', [reason]))).toEqual(
      count <= 17 ? ['Why writes waited', reason] : ['No leader can be elected', `Every ${rest}`],
    );
  },
);
