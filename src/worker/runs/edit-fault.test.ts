import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import type { FaultSpan } from '#analysis/reports/index';
import { caseCount } from '#testing/random-cases';
import type { RunInfo } from '../protocol';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { FailingKeyValue, openTab } from '../testing/worlds';

const WAIT: Command = { type: 'advanceClock', ms: 1_000 };
const CRASH: readonly Command[] = [
  WAIT,
  { type: 'crash', node: 1 },
  WAIT,
  { type: 'start', node: 1 },
  WAIT,
];

async function sandbox(commands: readonly Command[]) {
  const store = new FailingKeyValue(new MemoryKeyValue());
  const tab = openTab({ openStore: () => Promise.resolve(store) });
  const options = { title: 'Faults', modelId: 'kafka', scenarioId: null, config: busyKafka(2_000) };
  let { run } = await tab.ask({ type: 'createRun', ...options });
  for (const command of commands)
    ({ run } = await tab.ask({ type: 'perform', command, after: run.frames - 1 }));
  return { tab, store, run };
}

const edit = ({ runId }: RunInfo, position: number, span: FaultSpan | null, isDraft = false) =>
  ({ type: 'editFault', runId, position, span, isDraft, shownMs: 0 }) as const;

const spansOf = ({ faults }: RunInfo): Map<string, FaultSpan> =>
  new Map(faults?.bars.map(({ label, fromMs, toMs }) => [label, { fromMs, toMs }]));

test('any edit changes only its own bar, stores no draft, and is one step of undo and redo', async () => {
  const span = fc
    .tuple(fc.nat(5_000), fc.option(fc.nat(3_000)))
    .map(([fromMs, ms]) => ({ fromMs, toMs: ms === null ? null : fromMs + ms }));
  const gestures = fc.array(fc.tuple(fc.nat(), span, fc.option(span)), {
    minLength: 1,
    maxLength: 3,
  });
  const property = fc.property(gestures, async (all) => {
    const {
      tab,
      store,
      run: original,
    } = await sandbox([
      { type: 'pause', node: 2 },
      ...CRASH,
      { type: 'disconnect', node: 3 },
      WAIT,
    ]);
    const runs = [original];
    let run = original;
    for (const [choice, passed, final] of all) {
      const expected = spansOf(run);
      const { position = -1, label = '' } = run.faults?.bars[choice % expected.size] ?? {};
      const { writes } = store;
      const draft = await tab.ask(edit(run, position, passed, true));
      expect(spansOf(draft.run)).toEqual(expected.set(label, passed));
      expect(store.writes).toBe(writes);
      ({ run } = await tab.ask(edit(run, position, final)));
      if (final === null) expected.delete(label);
      else expected.set(label, final);
      expect(spansOf(run)).toEqual(expected);
      runs.push(run);
    }
    for (const [type, order] of [
      ['undo', runs.toReversed()],
      ['redo', runs],
    ] as const)
      for (const { runId, faults, storage } of order.slice(1))
        expect((await tab.ask({ type })).run).toMatchObject({ runId, faults, storage });
  });
  await fc.assert(property, { numRuns: caseCount(6) });
});

test('a command after an edit is undone first, and one after its undo ends redo', async () => {
  const { tab, run } = await sandbox(CRASH);
  const { run: edited } = await tab.ask(edit(run, 1, null));
  await tab.ask({ type: 'perform', command: WAIT, after: edited.frames - 1 });
  expect((await tab.ask({ type: 'undo' })).run.runId).toBe(edited.runId);
  expect((await tab.ask({ type: 'undo' })).run.redo).toBe('change a fault');
  await tab.ask({ type: 'perform', command: WAIT, after: run.frames - 1 });
  expect((await tab.ask({ type: 'openRun', runId: run.runId, frame: null })).run.redo).toBeNull();
});

test.each([
  [{ fromMs: 1_000, toMs: null }, 'would then have no effect'],
  [{ fromMs: 1_000, toMs: 500 }, 'before its start'],
  [{ fromMs: -1, toMs: 500 }, 'from 0 on'],
  [{ fromMs: 1e15, toMs: null }, 'cannot last that long'],
])('the span %o is rejected with its reason', async (span, reason) => {
  const { tab, run } = await sandbox([...CRASH, ...CRASH]);
  expect((await tab.fail(edit(run, 1, span))).sentence).toContain(reason);
});
