import { expect, test } from 'vitest';
import { Opening } from './opening.svelte';
import { Session } from './session.svelte';
import { realSimulator } from './testing/real-simulator';

test('openings stay enabled when a component takes over before the previous one has left', () => {
  const opening = new Opening(new Session(realSimulator().simulator), () => true);
  const leavePrevious = opening.show();
  const leave = opening.showEachTime();
  leavePrevious();
  expect(opening.isEnabled).toBe(true);
  leave();
  expect(opening.isEnabled).toBe(false);
});
