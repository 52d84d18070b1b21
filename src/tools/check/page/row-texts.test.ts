import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from '../settings';
import { fixText } from './row-texts';

test.each([
  [{ minIsr: 3 }, 'min.insync.replicas=3. Writes then stop whenever one broker is down.'],
  [{ minIsr: 3, replicas: 4 }, '4 replicas and min.insync.replicas=3.'],
  [{ kafka: '4.4', elr: true }, 'Kafka 4.4 and ELR on.'],
  [{ kafka: '4.4' }, 'Kafka 4.4.'],
] as const)('the fix %o names its cost and its reason', (change, text) => {
  const fix = { kind: 'found', change, writes: 'blocked' } as const;
  expect(fixText(DEFAULT_SETTINGS, fix, true)).toBe(`The search finds no loss with ${text}`);
});
