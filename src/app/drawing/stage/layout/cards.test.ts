import { expect, test } from 'vitest';
import { listCard, type Row } from './cards';

test.each([
  ['bad', ['Producer', '+2 more']],
  ['ink2', ['Producer']],
] as const)('a card counts the rows that do not fit only if one has failed: %s', (tone, words) => {
  const rows = ['a', 'b', 'c', 'd', 'e'].map((key): Row => ({
    key,
    name: { text: key },
    value: { text: 'result', tone },
    tooltip: '',
  }));
  const card = listCard(
    {
      name: 'producer',
      title: 'Producer',
      subtitle: null,
      description: '',
      selection: { kind: 'broker', broker: 1 },
      rows,
    },
    { x: 0, y: 0, width: 220, height: 100 },
  );
  expect(card.rows).toHaveLength(3);
  expect(card.heading.map(({ text }) => text)).toEqual(words);
});
