import { expect, test, vi } from 'vitest';
import { performPlayerKey } from '#app/run/player-keys';
import { Player } from '#app/run/player.svelte.ts';
import { fakeClock, pass, stubPaints } from '#app/run/testing/paints';
import { PlayableEvents } from './playable-events.svelte';

stubPaints();

/** Five events, of which the second and the fourth are states. */
function open({ at = 0, reducedMotion = false } = {}) {
  fakeClock();
  const events = [null, 0, null, 1, null].map((stateIndex) => ({ stateIndex }));
  const onmove = vi.fn();
  const playable = new PlayableEvents(events, at);
  return { player: new Player(playable, { reducedMotion: () => reducedMotion, onmove }), onmove };
}

test('playing animates each change, stays for the event to be read, and stops at the end', async () => {
  const { player } = open();
  player.toggle();
  await pass(225);
  expect(player.position).toBeCloseTo(0.5, 1);
  await pass(2_300);
  expect([player.position, player.playing]).toEqual([1, true]);
  await pass(300);
  expect(player.index).toBe(2);
  await vi.runAllTimersAsync();
  expect([player.position, player.playing]).toEqual([4, false]);
});

test('with reduced motion, an event stays for two seconds even at the highest speed', async () => {
  const { player } = open({ reducedMotion: true });
  performPlayerKey(player, { do: 'speed', speed: 5 });
  performPlayerKey(player, { do: 'play' });
  await pass(1_950);
  expect(player.position).toBe(1);
  await pass(100);
  expect(player.position).toBe(2);
});

test('at the end, Play starts over and lets the first event be read', async () => {
  const { player } = open({ at: 4 });
  player.toggle();
  await pass(2_100);
  expect([player.position, player.playing]).toEqual([0, true]);
  await pass(200);
  expect(player.index).toBe(1);
});

test('a pause completes the change', async () => {
  const { player } = open();
  player.toggle();
  await pass(100);
  player.toggle();
  await vi.runAllTimersAsync();
  expect([player.position, player.playing]).toEqual([1, false]);
});

test('the keys for steps go from state to state, and then to the ends', () => {
  const { player } = open();
  const visited = ([1, 1, 1, -1, -1, -1] as const).map((direction) => {
    performPlayerKey(player, { do: 'step', direction });
    return player.position;
  });
  expect(visited).toEqual([1, 3, 4, 3, 1, 0]);
});

test('a move is reported when it begins, and not as it goes on or ends', async () => {
  const { player, onmove } = open();
  player.toggle();
  expect(onmove).toHaveBeenCalledOnce();
  await vi.runAllTimersAsync();
  expect(onmove).toHaveBeenCalledOnce();
});

test('a key that is not for playback is left to the page', () => {
  expect(performPlayerKey(open().player, { do: 'why' })).toBe(false);
});
