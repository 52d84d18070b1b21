import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { scenarios } from '#content/catalogue';
import { waitUntil } from '#testing/wait-until';
import type { Request } from '#worker/protocol/index';
import { MemoryKeyValue } from '#worker/storage/memory-key-value';
import { lesson } from '#worker/testing/lesson';
import { FakeBrowser, openTab } from '#worker/testing/worlds';
import { deleteRun } from './run-files';
import { Session } from './session.svelte';
import { realSimulator } from './testing/real-simulator';

const MINIKAFKA = { type: 'openScenario', scenarioId: lesson.id, at: 0 } as const;
const KAFKA = { type: 'openScenario', scenarioId: 'slow-follower', at: 0 } as const;
const PRODUCE: Command = { type: 'produce', acks: '1', values: ['x'] };

/** Two sessions on one real client and simulation. The test can delay responses and open other tabs. */
function setUp() {
  const browser = new FakeBrowser();
  const keyValue = new MemoryKeyValue();
  const options = { scenarios: [lesson, ...scenarios], openStore: () => Promise.resolve(keyValue) };
  const delayed: (() => void)[] = [];
  let isDelayed: (request: Request) => boolean = () => false;
  const { simulator: client } = realSimulator(
    (request) => (isDelayed(request) ? new Promise((resolve) => delayed.push(resolve)) : undefined),
    { ...options, tabs: browser.tab() },
  );
  return {
    left: new Session(client),
    right: new Session(client),
    otherTab: () => openTab({ ...options, tabs: browser.tab() }),
    isOpenInWorker: async (runId: string) =>
      (await client.ask({ type: 'overview', runId })).type === 'overview',
    /** Starts an action and holds back the response to its first request of a type until the result is called. */
    async delay(type: Request['type'], action: () => Promise<unknown>) {
      isDelayed = (request) => request.type === type;
      const done = action();
      await waitUntil(() => delayed.length > 0);
      isDelayed = () => false;
      return async () => {
        for (const deliver of delayed.splice(0)) deliver();
        await done;
      };
    },
  };
}

const runIdOf = (session: Session): string => session.run?.runId ?? '';

/** Resolves when the worker has handled all earlier requests and the session has shown their results. */
async function settled(session: Session): Promise<void> {
  await session.refreshCatalogue();
  await waitUntil(() => !session.isBusy);
}

describe('two sessions with runs of different models', () => {
  test('show what each would show alone when their seeks and commands interleave', async () => {
    async function play(session: Session, request: typeof KAFKA | typeof MINIKAFKA) {
      await session.start(request);
      await session.seek(session.lastFrame);
      await session.perform(PRODUCE);
      await session.seek(session.lastFrame);
      await session.perform(PRODUCE);
      await session.open({ type: 'undo' });
      await session.seek(2);
      await session.select({ kind: 'broker', broker: 1 });
      const { run, moment, overview, selectedAnswer, failure } = session;
      const { modelId, commandCount, redo } = run ?? {};
      return { modelId, commandCount, redo, moment, overview, selectedAnswer, failure };
    }
    const { left, right } = setUp();
    const together = await Promise.all([play(left, MINIKAFKA), play(right, KAFKA)]);
    expect(together).toMatchObject([
      { modelId: 'minikafka', commandCount: lesson.steps.length + 1, failure: null },
      { modelId: 'kafka', failure: null },
    ]);
    expect(together).toEqual([
      await play(setUp().left, MINIKAFKA),
      await play(setUp().left, KAFKA),
    ]);
  });

  test('a late response reaches the session that requested it', async () => {
    const world = setUp();
    const { left, right } = world;
    await Promise.all([left.start(KAFKA), right.start(MINIKAFKA)]);
    const deliver = await world.delay('frames', () => left.seek(30));
    await right.seek(5);
    const shown = right.moment;
    expect([left.index, right.index]).toEqual([0, 5]);
    await deliver();
    expect(left.moment?.frame.index).toBe(30);
    expect(left.moment?.frame.view.brokers).toHaveLength(3);
    expect(right.moment).toEqual(shown);
  });

  test('late frames of a run that the session has left are discarded', async () => {
    const world = setUp();
    const { left } = world;
    await left.start(KAFKA);
    const deliver = await world.delay('frames', () => left.seek(30));
    await left.open(MINIKAFKA);
    await deliver();
    expect(left.moment?.frame.index).toBe(0);
    expect(left.moment?.frame.view.brokers).toHaveLength(2);
  });

  test('closing one frees its run and its lock, and the other keeps working', async () => {
    const { left, right, otherTab, isOpenInWorker } = setUp();
    await Promise.all([left.start(KAFKA), right.start(MINIKAFKA)]);
    await left.seek(7);
    const runId = runIdOf(left);
    await left.close();
    expect(left.moment).toBeNull();
    expect(await isOpenInWorker(runId)).toBe(false);
    expect(await otherTab().ask({ type: 'openRun', runId, frame: null })).toMatchObject({
      frame: 7,
      run: { role: 'writer' },
    });
    expect(await right.perform(PRODUCE)).toBe(true);
    expect(right.run).toMatchObject({ modelId: 'minikafka', kind: 'branch', role: 'writer' });
  });

  test('a change from another tab reaches only the session that shows that run', async () => {
    const { left, right, otherTab } = setUp();
    const writer = otherTab();
    await writer.ask(MINIKAFKA);
    await Promise.all([left.start(MINIKAFKA), right.start(KAFKA)]);
    const { generation } = right;
    await writer.ask({ type: 'savePlayhead', frame: 4 });
    await expect.poll(() => left.index).toBe(4);
    await settled(right);
    expect([right.run?.modelId, right.index, right.generation]).toEqual(['kafka', 0, generation]);
  });

  test('a bug in one run is reported only by its session', async () => {
    const { left, right } = setUp();
    await Promise.all([left.start(MINIKAFKA), right.start(KAFKA)]);
    const broken = { type: 'explain', frame: 0, selection: null } as never;
    await expect(left.request(broken)).rejects.toThrow();
    expect(left.rescued).toContain('"modelId": "minikafka"');
    expect([right.failure, right.rescued]).toEqual([null, null]);
  });
});

describe('two sessions with the same run', () => {
  async function sharing() {
    const world = setUp();
    await world.left.start(MINIKAFKA);
    await world.left.perform(PRODUCE);
    await world.left.seek(world.left.lastFrame);
    const runId = runIdOf(world.left);
    await world.right.start({ type: 'openRun', runId, frame: 0 });
    return { ...world, runId };
  }

  test('both see a command and its undo, and each keeps its own position', async () => {
    const { left, right, runId } = await sharing();
    const { generation } = left;
    await left.perform(PRODUCE);
    await expect.poll(() => right.run?.commandCount).toBe(2);
    expect(right.run).toMatchObject({ runId, role: 'writer' });
    expect(right.index).toBe(0);
    await settled(left);
    // Showing the run a second time would stop the replay of the command.
    expect(left.generation).toBe(generation + 1);
    await right.open({ type: 'undo' });
    await expect.poll(() => left.run?.commandCount).toBe(1);
    expect(left.index).toBe(left.lastFrame);
  });

  test('a branch in one leaves the other on the parent', async () => {
    const { left, right, runId } = await sharing();
    await right.perform(PRODUCE);
    await settled(left);
    expect(right.run?.forkedFrom?.runId).toBe(runId);
    expect(await left.perform(PRODUCE)).toBe(true);
    expect(left.run).toMatchObject({ runId, commandCount: 2 });
  });

  test('the run stays open and locked until both have closed it', async () => {
    const { left, right, runId, otherTab, isOpenInWorker } = await sharing();
    const reader = otherTab();
    await reader.ask({ type: 'openRun', runId, frame: null });
    const roles = () => reader.notices.map((n) => n.type === 'runChanged' && n.run.role);
    await left.perform(PRODUCE);
    await left.close();
    await reader.settled();
    expect(await isOpenInWorker(runId)).toBe(true);
    expect(roles()).not.toContain('writer');
    await right.close();
    await reader.settled();
    expect(await isOpenInWorker(runId)).toBe(false);
    expect(roles().at(-1)).toBe('writer');
  });

  test('one cannot delete the run while the other shows it', async () => {
    const { left, right, runId } = await sharing();
    await deleteRun(left, runId);
    expect(left.failure).toMatchObject({ kind: 'input', field: null });
    expect(left.failure?.reason).toContain('is open');
    await deleteRun(right, runId);
    expect(right.catalogue?.runs).toEqual([]);
  });
});
