import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/config';
import { defined } from '#sim/core/testing/defined';
import { finish } from '#sim/engine/finish';
import { finalScoreboard } from '#sim/engine/partitions/totals';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { kafka } from '#sim/models/kafka/model';
import type { TimelineModel } from '#sim/engine/timeline-model';
import { seeds } from '#testing/random-cases';
import { accountOf } from './account';
import { findCauses } from './causes';
import { counterpartsIn, outcomesOf, recordsOf, type Outcome } from './outcomes';
import { findRecovery } from './recovery';
import { commandsWith, messOf, type Mess, type PlannedFault } from './testing/mess';

function played(config: ClusterConfig, commands: readonly Command[]): TrackHandle {
  const track = openTrackOf(kafka as TimelineModel<unknown>, config);
  for (const command of commands) track.perform(command);
  return track;
}

const lostIn = (track: TrackHandle): number => defined(finalScoreboard(track)).lost;

function subsetsOf<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  return items.reduce<Item[][]>(
    (subsets, item) => subsets.flatMap((one) => [one, [...one, item]]),
    [[]],
  );
}

/** The definition of a cause, on a plain replay of every subset. */
function causesByDefinition(
  outcome: Outcome,
  replays: readonly { faults: readonly PlannedFault[]; outcomes: readonly Outcome[] }[],
): ReadonlySet<PlannedFault> {
  const lengthOf = ({ outcomes }: (typeof replays)[number]): number =>
    outcomes
      .filter(({ kind, partition }) => kind === outcome.kind && partition === outcome.partition)
      .filter(({ fromMs, toMs }) => fromMs <= outcome.toMs && toMs >= outcome.fromMs)
      .reduce((sum, { ms }) => Math.max(0, sum) + ms, -Infinity);
  const causes = replays.flatMap((smaller) =>
    replays.flatMap((larger) => {
      const added = larger.faults.filter((fault) => !smaller.faults.includes(fault));
      const isOneMore = added.length === 1 && larger.faults.length === smaller.faults.length + 1;
      return isOneMore && lengthOf(larger) > lengthOf(smaller) + 1_000 ? added : [];
    }),
  );
  return new Set(causes);
}

/** Returns the verdicts, each with the repair that was found for it. */
function expectDebriefsToAgree({ config, faults, lengthMs }: Mess) {
  const commands = commandsWith(faults, lengthMs);
  const run = played(config, commands);
  const originMs = run.rows.nowMs[0] ?? 0;
  const outcomes = outcomesOf(run);
  const replays = subsetsOf(faults).map((subset) => ({
    faults: subset,
    outcomes:
      subset.length === faults.length
        ? outcomes
        : outcomesOf(played(config, commandsWith(subset, lengthMs))),
  }));
  expect(replays[0]?.outcomes).toEqual([]);
  expectScoreboardsToAgree(run, outcomes);

  return finish(findCauses(run, outcomes)).map((verdict) => {
    const { outcome } = verdict;
    const expected = [...causesByDefinition(outcome, replays)].filter(
      ({ atMs }) => originMs + atMs <= outcome.toMs,
    );
    const named = verdict.causes.map(({ position }) => position);
    expect(named).toEqual(
      expected.map(({ command }) => commands.indexOf(command)).sort((a, b) => a - b),
    );
    expect(named).not.toEqual([]);

    const repair = finish(findRecovery(run, verdict))?.repair;
    if (repair) {
      const clock: Command = { type: 'advanceClock', ms: repair.ms + 10_000 };
      const repaired = played(config, [...commands, ...repair.commands, clock]);
      const endMs = Math.max(...counterpartsIn(repaired, outcome).map(({ toMs }) => toMs));
      expect(endMs).toBe(originMs + lengthMs + repair.ms);
      expect(Math.max(0, lostIn(repaired) - lostIn(run))).toBe(repair.lost);
    }

    const { account } = accountOf(run, verdict, { alike: [], recovery: null });
    const blamed = account.lines.filter(({ isCause }) => isCause);
    const positions = blamed.map(({ frame }) => run.commandNumberOf(frame) - 1);
    // The causes that are not told come first, and were repaired before the outcome and before the others.
    expect(positions).toEqual(named.slice(-positions.length));
    for (const { toMs } of verdict.causes.slice(0, -positions.length))
      expect(toMs).toBeLessThan(Math.min(outcome.fromMs, originMs + defined(blamed[0]).atMs));
    for (const [at, { text }] of blamed.entries()) {
      const command = commands[defined(positions[at])];
      expect(text).toMatch(defined(faults.find((fault) => fault.command === command)).blame);
    }
    expect(account.mechanism).not.toBeNull();
    return { ...verdict, repair };
  });
}

function expectScoreboardsToAgree(run: TrackHandle, outcomes: readonly Outcome[]): void {
  for (let partition = 0; partition < Math.max(1, run.partitionNames.length); partition += 1) {
    const own = (kind: Outcome['kind']) =>
      outcomes.filter((one) => one.kind === kind && one.partition === partition);
    const records = (kind: Outcome['kind']) =>
      own(kind).reduce((sum, one) => sum + recordsOf(one).length, 0);
    const score = run.inPartition(partition).end.view.clients?.scoreboard;
    expect(own('paused').reduce((sum, { ms }) => sum + ms, 0)).toBe(score?.withoutWritesMs);
    expect(records('failed')).toBe(score?.failed);
    // An election can bring a record back, and take a copy away.
    expect(records('lost')).toBeGreaterThanOrEqual(score?.lost ?? 0);
    expect(records('duplicated')).toBeGreaterThanOrEqual(score?.duplicated ?? 0);
  }
}

test.each(seeds(3))('the debriefs of mess %i agree with a replay of every subset', (seed) => {
  expectDebriefsToAgree(messOf(seed));
});

/**
 * In 83 and 121, a bystander brings about an election. In 183, a session expires after its broker has restarted. In 191, a
 * setting returns to its value before the outcome begins.
 */
const RARE_SEEDS = [83, 121, 183, 191];

test('so do those of rare messes, which have every kind of outcome, with one cause and with several, and bystanders', () => {
  const verdicts = RARE_SEEDS.flatMap((seed) => expectDebriefsToAgree(messOf(seed)));
  expect(verdicts.map(({ outcome }) => outcome.kind)).toEqual(
    expect.arrayContaining(['lost', 'duplicated', 'paused', 'stuck']),
  );
  expect(verdicts.map(({ causes }) => causes.length)).toEqual(expect.arrayContaining([1, 2, 3]));
  expect(verdicts.some(({ counts, causes }) => counts.combined > causes.length)).toBe(true);
});

test('so does that of two crashes that nobody repairs, which finds a repair', () => {
  const faults = [2, 3].map((node): PlannedFault => ({
    command: { type: 'crash', node },
    atMs: node * 3_000,
    repair: [],
    blame: new RegExp(`broker ${node}`, 'i'),
  }));
  // This mess has one partition, and its producer uses acks=all.
  const verdicts = expectDebriefsToAgree({ ...messOf(73), faults });
  expect(verdicts.some(({ repair }) => repair)).toBe(true);
});
