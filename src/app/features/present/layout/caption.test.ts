import { expect, test } from 'vitest';
import { captionText } from '../../../drawing/caption/layout/caption-text';
import { captionStyle } from './caption';

test('a longer caption gets smaller type, but never less than 20 px', () => {
  const styles = [1, 7, 30].map((sentences) =>
    captionStyle(captionText('The leader appends the record. '.repeat(sentences)), {
      width: 1200,
      height: 120,
    }),
  );
  expect(styles).toEqual([
    { headline: 32, explanation: 26, runIn: false },
    { headline: 25, explanation: 22, runIn: false },
    { headline: 20, explanation: 20, runIn: true },
  ]);
});
