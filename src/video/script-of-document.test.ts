import { expect, test } from 'vitest';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarios } from '#content/catalogue';
import { closingCard, titleCard } from './layout/cards';
import { scriptOfComparison } from './script-of-comparison';

test('the video of a what-if begins and ends with the harm, and opens on the page at the loss', async () => {
  const session = new Session(realSimulator(undefined, { scenarios }).simulator);
  const changes = { acks: '1' };
  const source = { kind: 'changes', run: 'deposed-leader-is-fenced', changes } as const;
  const { comparison } = await session.request({ type: 'openComparison', source });
  const script = await scriptOfComparison(session, source, comparison);
  const harm = '1 record was lost with acks=1, against 0 with acks=all.';
  const harmAndPrice = new RegExp(`^${harm} The price is that writes paused .* with acks=all`);
  expect(titleCard(script).slide.text).toBe(harm);
  expect(script.steps.at(-1)?.text).toMatch(harmAndPrice);
  expect(closingCard(script).slide.text).toMatch(harmAndPrice);

  const opening = script.steps.find(({ frame }) => frame === comparison.opensAt);
  expect(opening?.text).toContain('then lost with acks=1');
  expect(comparison.opensAt).toBeGreaterThan(comparison.differences[0]?.at ?? Infinity);
});
