import { expect, test } from 'vitest';
import scenario from '#content/scenarios/kafka/dead-follower.md';
import { Moments } from './moments';
import { Session } from './session.svelte';
import { realSimulator } from './testing/real-simulator';

const tilesOf = (session: Session) => session.moment?.frame.tiles.map(({ name }) => name);

async function sandboxWithPin(): Promise<Session> {
  const session = new Session(realSimulator(undefined, { scenarios: [scenario] }).simulator);
  session.enablePins();
  await session.create('kafka', scenario.config, { scenarioId: null, title: 'Sandbox' });
  await session.perform({ type: 'advanceClock', ms: 100 });
  await session.pinMetrics(['LeaderCount']);
  return session;
}

test('a pin reaches the frame on screen, its neighbours and a branch, until it is removed', async () => {
  const session = await sandboxWithPin();
  expect(tilesOf(session)).toEqual(['LeaderCount']);
  await session.seek(0);
  expect(tilesOf(session)).toEqual(['LeaderCount']);
  await session.branch();
  expect(tilesOf(session)).toEqual(['LeaderCount']);
  await session.pinMetrics([]);
  expect(tilesOf(session)).toEqual([]);
});

test('the pins of the sandbox stay out of videos, scenarios and their branches', async () => {
  const session = await sandboxWithPin();
  expect((await new Moments(session).at(1)).frame.tiles).toEqual([]);
  await session.open({ type: 'openScenario', scenarioId: scenario.id, at: 'crash' });
  expect([session.pinnedMetrics, tilesOf(session)]).toEqual([null, []]);
  await session.branch();
  expect([session.pinnedMetrics, tilesOf(session)]).toEqual([[], []]);
});

test('a session has no pins unless they are enabled, as in an embed', async () => {
  const session = new Session(realSimulator().simulator);
  await session.create('kafka', scenario.config, { scenarioId: null, title: 'Embedded' });
  expect(session.pinnedMetrics).toBeNull();
});
