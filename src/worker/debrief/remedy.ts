/**
 * Finds one changed setting under which the same faults do not produce an outcome. The run is replayed with one other value at
 * a time, and the first value that avoids the outcome is named, with its price. No record may be lost instead, and only a loss
 * may become a duplicate. The same broker must lead at the first cause. A setting that shortens a wait by half, and by 5 s or
 * more, counts too.
 */
import { isOfRecords } from '#core/harms';
import type { Ms } from '#core/ids';
import { LimitError } from '#core/model';
import { vanishedRecordsOf } from '#core/scoreboard-of';
import { frameAt } from '#engine/frame-at-time';
import { eachPartition } from '#engine/partitions/each-partition';
import { finalScoreboard } from '#engine/partitions/totals';
import type { TimelineModel } from '#engine/timeline-model';
import type { TrackHandle } from '#engine/track-handle';
import { paragraph, roundedDuration } from '#i18n/words';
import t from '#texts/debrief-remedies';
import type { Remedy } from '../protocol';
import { Rejection } from '../validation/rejection';
import { CannotVary, vary } from '../vary';
import { startVaried } from '../vary/replay-varied';
import type { Verdict } from './causes';
import { counterpartsAmong, lengthOf, outcomesOf, overlap, type Outcome } from './outcomes';
import { asPart, play, type Work } from './replays';
import { settingsToTry, type Setting } from './settings-to-try';

/** A replay continues for this long after the run's end, because under another setting the harm may come later. */
const AFTERMATH_MS = 30_000;
/** A wait must differ by at least this much to be mentioned. */
const NOTICEABLE_MS = 5_000;

/** The effect of one changed setting on an outcome, as a replay showed it. */
export interface Trial {
  readonly setting: Setting;
  /** The length of the outcome under the setting; null if the outcome is gone. */
  readonly ms: Ms | null;
  /** The longest outcome of the same kind that is left, at another time or in another partition. */
  readonly left: Outcome | undefined;
  /** Whether the setting makes more writes fail, or makes writes pause for longer. */
  readonly costsWrites: boolean;
  readonly duplicates: boolean;
}

/** The run, replayed under another setting. */
interface Replay {
  readonly track: TrackHandle;
  /** The replay's outcomes at the time when the original run ends. `track` continues for `AFTERMATH_MS` after that. */
  readonly outcomes: readonly Outcome[];
  readonly costsWrites: boolean;
}

/** Searches remedies for the outcomes of one run, and replays it only once under each setting. */
export class RemedySearch {
  private readonly replays = new Map<string, Replay | null>();

  constructor(
    private readonly model: TimelineModel<unknown>,
    private readonly run: TrackHandle,
  ) {}

  /** Finds a setting that helps. One that only shortens the outcome and weakens a guarantee is chosen only if no other helps. */
  *find({ outcome, causes }: Verdict): Work<Trial | null> {
    const { run, replays } = this;
    const fromMs = Math.min(outcome.fromMs, ...causes.map(({ fault }) => fault.fromMs));
    const settings = settingsToTry(run.inPartition(outcome.partition), outcome);
    let best: Trial | null = null;
    for (const [index, setting] of settings.entries()) {
      const key = JSON.stringify(setting.changes);
      if (!replays.has(key)) {
        const [from, to] = [index / settings.length, (index + 1) / settings.length];
        replays.set(key, yield* asPart(this.replayUnder(setting), from, to));
      }
      const replay = replays.get(key) ?? null;
      const trial = replay && trialOf(run, replay, setting, { outcome, fromMs });
      if (trial === null) continue;
      if (trial.ms === null || !setting.isLessSafe) return trial;
      if (trial.ms < (best?.ms ?? Infinity)) best = trial;
    }
    return best;
  }

  /** Replays the run under a setting; null if that is not possible. */
  private *replayUnder({ changes }: Setting): Work<Replay | null> {
    const { model, run } = this;
    try {
      const varied = vary(run, [{ kind: 'settings', changes }]);
      const { track, rest } = startVaried(model, run, varied);
      yield* play(track, rest);
      // A producer whose settings conflict never starts, and that is no remedy.
      if (track.rows.kinds.includes('ClientConfigRejected')) return null;
      const replay = {
        track,
        outcomes: outcomesOf(track),
        costsWrites: hasMoreDowntime(track, run),
      };
      if (track.rows.capabilities.network)
        yield* play(track, [{ type: 'advanceClock', ms: AFTERMATH_MS }]);
      return replay;
    } catch (error) {
      if (error instanceof Rejection || error instanceof LimitError || error instanceof CannotVary)
        return null;
      throw error;
    }
  }
}

/** Judges a replay under another setting; null if the setting does not help. `fromMs` is the time of the first cause. */
function trialOf(
  run: TrackHandle,
  { track, outcomes, costsWrites }: Replay,
  setting: Setting,
  { outcome, fromMs }: { outcome: Outcome; fromMs: Ms },
): Trial | null {
  const counterparts = counterpartsAmong(outcomes, outcome);
  const ms = lengthOf(counterparts);
  const isWait = !outcome.harms.some(isOfRecords);
  const isOver = !counterparts.some(({ isOpen }) => isOpen);
  const helps =
    ms === null || (isWait && isOver && ms <= outcome.ms / 2 && outcome.ms - ms >= NOTICEABLE_MS);
  // If the replay has another leader by then, the fault hits a follower instead, and the setting helps only by luck.
  const leaderIn = (one: TrackHandle) =>
    one.inPartition(outcome.partition).rows.leaders[frameAt(one, fromMs - 1)];
  const has = (kind: Outcome['kind']): boolean =>
    outcomesOf(track).some((one) => one.kind === kind && one.toMs >= fromMs);
  const duplicates = has('duplicated');
  const vanishedIn = (one: TrackHandle): number =>
    eachPartition(one).flatMap(({ end }) => vanishedRecordsOf(end)).length;
  const doesHarm =
    has('lost') ||
    vanishedIn(track) > (outcome.kind === 'lost' ? 0 : vanishedIn(run)) ||
    (duplicates && outcome.kind !== 'lost') ||
    (!isWait && has(outcome.kind));
  if (!helps || doesHarm || leaderIn(track) !== leaderIn(run)) return null;
  const [left] = outcomes
    .filter((one) => one.kind === outcome.kind && !counterparts.includes(one))
    .sort((one, other) => other.ms - one.ms);
  return { setting, ms, left, costsWrites, duplicates };
}

function hasMoreDowntime(track: TrackHandle, original: TrackHandle): boolean {
  const [now, before] = [finalScoreboard(track), finalScoreboard(original)];
  return now.failed > before.failed || now.withoutWritesMs > before.withoutWritesMs + NOTICEABLE_MS;
}

export function remedyOf(run: TrackHandle, outcome: Outcome, trial: Trial): Remedy {
  const { setting, ms, left, costsWrites, duplicates } = trial;
  const { label, changes, price } = setting;
  const effect =
    ms !== null
      ? t().shortens(label, roundedDuration(ms), roundedDuration(outcome.ms))
      : left === undefined && outcome.kind === 'lost'
        ? t().losesNothing(label)
        : t().avoids(label);
  const elsewhere =
    ms !== null ||
    left === undefined ||
    left.partition === outcome.partition ||
    !overlap(left, outcome)
      ? []
      : [t().stillIn(run.partitionNames[left.partition] ?? '')];
  return {
    label,
    changes,
    effect: paragraph([effect, ...elsewhere]),
    price: paragraph([
      price(),
      ...(costsWrites ? [t().costsWrites] : []),
      ...(duplicates ? [t().duplicates] : []),
    ]),
  };
}
