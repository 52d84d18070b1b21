/**
 * Answers “What if we had used acks=1?” by replaying the whole lesson with the setting.
 *
 * Both runs have the same writes, so each write is compared with itself at every step. The answer is the gravest
 * difference, if possible of a write that the audience has seen, and the replay ends at the first step that shows it.
 * A loss shows once the remaining copies are truncated.
 */
import type { Command } from '#core/command';
import { isOfRecords } from '#core/harms';
import type { FrameIndex, Ms, CommandNumber } from '#core/ids';
import type { RecordValue } from '#core/log';
import { OUTAGE_AFTER_MS } from '#core/scoreboard';
import { slice } from '#core/vector';
import { timeOf } from '#engine/frame-at-time';
import { IMPORTANCE } from '#engine/importance';
import { eachPartition } from '#engine/partitions/each-partition';
import { clusterStateAt } from '#engine/story/cluster-state';
import type { StoryStep } from '#engine/story/step';
import type { Stretch } from '#engine/stretch';
import type { TrackHandle } from '#engine/track-handle';
import { quoted, roundedDuration } from '#i18n/words';
import { readSetting } from '#lessons/what-if';
import type { Work } from '../debrief/replays';
import t from '#texts/what-if';
import { momentsOf } from '../runs/chosen-steps';
import { replayInput } from '../runs/replay';
import type { Run } from '../storage/run';
import { checkConfig } from '../validation/check-input';
import { MIN_ISR, UNCLEAN } from '../vary/other-settings';
import { scheduleOf } from '../vary/schedule';
import { withSettings } from '../vary/settings';
import type { Narrated } from './narration';

const MOMENTS_MAX = 10;
/** A wait that lets a pending write time out: one second more than the default of request.timeout.ms. */
const TIMEOUT: Command = { type: 'advanceClock', ms: 31_000 };

/** Replays a run with the same command numbers and times, under one of the settings from `otherSettingsOf`. */
export function replayWith(run: Run, track: TrackHandle, setting: string): Promise<TrackHandle> {
  const { name, value } = readSetting(setting);
  const { modelId } = track;
  const given = scheduleOf(track).map(({ command }): Command =>
    command.type === 'alterConfig' && command.name === name
      ? { type: 'advanceClock', ms: 0 }
      : command,
  );
  const changes =
    name === 'acks'
      ? acksChanges(track, value)
      : { [name === MIN_ISR ? 'minInsyncReplicas' : 'kafka.uncleanLeaderElection']: value };
  const { config, commands } = withSettings(
    { modelId, config: track.config, commands: given },
    changes,
  );
  return replayInput({ run: { ...run, config: checkConfig(modelId, config) }, commands });
}

function acksChanges({ config, commands }: TrackHandle, acks: string) {
  const producers = [
    ...('clients' in config ? config.clients.producers : []),
    ...commands.filter((command) => command.type === 'configureProducer'),
  ];
  // A producer that asks for idempotence does not start without acks=all.
  const conflicts =
    acks !== 'all' && producers.some((one) => one.config?.['enable.idempotence'] !== undefined);
  return {
    ...(commands.some(({ type }) => type === 'produce') && { acks }),
    ...(producers.length > 0 && { 'producer.acks': acks }),
    ...(conflicts && { 'producer.enable.idempotence': 'false' }),
  };
}

/** For each status of a write on the producer's card, how serious it is if the write has that status in only one of the two runs. */
const GRAVITY = {
  pending: 1,
  acknowledged: 1,
  unanswered: 1,
  refused: 2,
  fenced: 2,
  unknown: 2,
  failed: 2,
  duplicated: 3,
  sentAndLost: 4,
  lost: 4,
};

interface WriteState {
  readonly status: keyof typeof GRAVITY;
  readonly values: readonly RecordValue[];
  readonly sentAt: FrameIndex;
  /** The frame at which the write got this status. `ms` is the time since the write was sent. */
  readonly frame: FrameIndex;
  readonly ms: Ms;
}

/** The states that each write went through, under a key that is the same in both runs. */
function* writesIn(track: TrackHandle): Work<ReadonlyMap<string, readonly WriteState[]>> {
  const writes = new Map<string, WriteState[]>();
  for (let frame = 0; frame < track.frameCount; frame += 1) {
    yield frame / track.frameCount;
    const {
      before,
      after: { view, history },
    } = track.frame(frame);
    const note = (
      key: string,
      values: WriteState['values'],
      status: WriteState['status'],
    ): void => {
      const states = writes.get(key) ?? [];
      const old = states.at(-1)?.status;
      if (old === status || (old === 'duplicated' && GRAVITY[status] < GRAVITY[old])) return;
      const sentAt = states[0]?.frame ?? frame;
      const ms = timeOf(track, frame) - timeOf(track, sentAt);
      writes.set(key, [...states, { status, values, sentAt, frame, ms }]);
    };
    for (const { request, values, status, isSentAndLost } of slice(
      history.produceRequests.promises,
    ))
      note(String(request), values, isSentAndLost === true ? 'sentAndLost' : status);
    for (const { id, value, state, offset } of view.clients?.producers.flatMap(
      ({ records }) => records,
    ) ?? []) {
      const key = `${id} ${value}`;
      if (state === 'lost') note(key, [value], offset === -1 ? 'sentAndLost' : state);
      else if (state === 'acknowledged') note(key, [value], offset === -1 ? 'unanswered' : state);
      else note(key, [value], state === 'failed' ? state : 'pending');
    }
    // The view has only a producer's newest records, so harm to older ones comes from the history.
    for (const harm of slice(history.harms.ended, before.history.harms.ended.size)) {
      if (!isOfRecords(harm) || 'request' in harm.record) continue;
      const { kind, record, values, isAcknowledged } = harm;
      const key = `${record.record} ${values[0]}`;
      if (kind === 'duplicated') note(key, values, kind);
      if (kind === 'lost') note(key, values, isAcknowledged ? kind : 'sentAndLost');
    }
  }
  return writes;
}

/**
 * How serious the difference between a write's two states is: 0 for none, and below 1 for a small difference in latency. Two
 * final statuses rank above a status that is still pending.
 */
function gravityOf(one: WriteState, other: WriteState): number {
  if (one.status !== other.status) {
    const isSettled = one.status !== 'pending' && other.status !== 'pending';
    return Math.max(GRAVITY[one.status], GRAVITY[other.status]) + (isSettled ? 0.5 : 0);
  }
  const ms = one.status === 'acknowledged' ? Math.abs(one.ms - other.ms) : 0;
  if (ms > OUTAGE_AFTER_MS) return 1.5;
  return ms > Math.min(one.ms, other.ms) / 2 ? 0.5 : 0;
}

interface Compared {
  readonly original: TrackHandle;
  readonly varied: TrackHandle;
  readonly setting: string;
  /** The numbers of the commands that end the lesson's steps. `asked` is the command at which the what-if was asked. */
  readonly stops: readonly CommandNumber[];
  readonly asked: CommandNumber;
  /** Whether the lesson has a prediction after command `asked`, whose answer the lesson's later outcomes could give away. */
  readonly hasOpenQuestion: boolean;
}

function* gravestDifference({ original, varied, stops, asked }: Compared) {
  const [before, after] = [yield* writesIn(original), yield* writesIn(varied)];
  const commandNumbers = [...new Set([asked, ...stops, original.commands.length])];
  return commandNumbers
    .flatMap((commandNumber) =>
      [...after].flatMap(([key, states]) => {
        const was = before
          .get(key)
          ?.findLast(({ frame }) => frame <= original.lastFrameOf(commandNumber));
        const is = states.findLast(({ frame }) => frame <= varied.lastFrameOf(commandNumber));
        const gravity = was && is ? gravityOf(was, is) : 0;
        if (!was || !is || gravity === 0) return [];
        const sent = varied.commandNumberOf(is.sentAt);
        return {
          commandNumber,
          was,
          is,
          states,
          gravity,
          sent,
          isSeen: gravity >= 1 && sent <= asked,
        };
      }),
    )
    .sort(
      (one, other) =>
        Number(other.isSeen) - Number(one.isSeen) ||
        other.gravity - one.gravity ||
        Math.abs(one.sent - asked) - Math.abs(other.sent - asked) ||
        one.commandNumber - other.commandNumber,
    )
    .at(0);
}

/** The most serious difference between the runs. If that write still waits at the lesson's end, both runs continue past its timeout. */
function* settledDifference(compared: Compared) {
  const found = yield* gravestDifference(compared);
  if (found?.states.at(-1)?.status !== 'pending') return { ...compared, found };
  const extended = (track: TrackHandle): TrackHandle => {
    const copy = track.upTo(track.commands.length);
    copy.perform(TIMEOUT);
    return copy;
  };
  const longer = {
    ...compared,
    original: extended(compared.original),
    varied: extended(compared.varied),
  };
  return { ...longer, found: yield* gravestDifference(longer) };
}

export function* comparing(compared: Compared): Work<Narrated> {
  const { original, varied, setting, stops, asked, found } = yield* settledDifference(compared);
  // If the runs differ only by milliseconds, the replay goes on at least to the question, to show that the writes survive that far.
  const isMinor = found !== undefined && found.gravity < 1;
  const commandNumber = Math.max(
    isMinor ? asked : 0,
    found?.commandNumber ?? (asked || original.commands.length),
  );
  const lost = found && GRAVITY[found.is.status] === GRAVITY.lost ? found.is : undefined;
  const later = [...stops, varied.commands.length].filter((stop) => stop > commandNumber);
  const track = varied.upTo(
    lost ? commandWithFewestCopies(varied, lost, [commandNumber, ...later]) : commandNumber,
  );
  // The outcome needs a frame of its own.
  track.perform({ type: 'advanceClock', ms: 0 });
  const after =
    stops.filter((stop) => stop < (found?.sent ?? commandNumber)).at(isMinor ? 0 : -1) ?? 0;
  const start = track.lastFrameOf(after);
  const response = found?.states.find(({ status }) => status !== 'pending');
  const needed = response && response.frame < track.frameCount - 1 ? [response.frame] : [];
  const isRelevant = relevanceIn(track, start, lost);
  return {
    track,
    start,
    moments: withFaultsJoined(
      track,
      momentsOf(track, { after, most: MOMENTS_MAX, needed, isRelevant }),
    ),
    opening: () => [t().replaysFromHere],
    answer() {
      const state = clusterStateAt(track, track.frameCount - 1).text;
      const wasOffline =
        track.partitionNames.length === 0 &&
        track.end.view.partition.leader !== null &&
        original.rows.leaders[original.lastFrameOf(commandNumber)] === null;
      const outcome = found ? t().changedWrite(clauseOf(found.is)) : t().sameWrites;
      const comparison = wasOffline
        ? [t().wasOffline]
        : found
          ? [t().originally(clauseOf(found.was))]
          : [state];
      const tellsAhead = found !== undefined && !isMinor && found.commandNumber > asked;
      const context = compared.hasOpenQuestion && tellsAhead ? [state] : comparison;
      const isRisky = !lost && (setting === 'acks=0' || setting === 'acks=1');
      const reasons = [
        ruleOf(setting, track),
        ...(lost ? [t().leaderLacksIt] : []),
        ...(isRisky ? [t().failoverCanLose] : []),
      ];
      const heading = t().settingHeading;
      return { outcome, heading, context, reasons, causes: [...comparison, ...reasons] };
    },
  };
}

function copiesAt(track: TrackHandle, frame: FrameIndex, { values }: WriteState): number {
  return eachPartition(track)
    .flatMap((one) => one.frame(frame).after.view.brokers)
    .filter(({ log }) => slice(log.batches).some((batch) => batch.values[0] === values[0])).length;
}

/** The first of `commandNumbers` after which the fewest brokers have a copy of the lost write. */
function commandWithFewestCopies(
  track: TrackHandle,
  lost: WriteState,
  commandNumbers: readonly CommandNumber[],
): CommandNumber {
  const copies = (commandNumber: CommandNumber): number =>
    copiesAt(track, track.lastFrameOf(commandNumber), lost);
  return commandNumbers.reduce((best, commandNumber) =>
    copies(commandNumber) < copies(best) ? commandNumber : best,
  );
}

/**
 * A test of whether a step helps to explain the difference. Ordinary traffic does not. Network changes after the first matter
 * only through their effects, which have their own steps. After a loss, only the removal of a copy is left to show.
 */
function relevanceIn(track: TrackHandle, start: FrameIndex, lost: WriteState | undefined) {
  const { marks, nowMs } = track.rows;
  const firstLinkMs = nowMs[marks.indexOf('link', start + 1)];
  return ({ main: { kind, frame } }: StoryStep): boolean => {
    if (lost && frame > lost.frame && kind !== 'loss')
      return copiesAt(track, frame, lost) < copiesAt(track, frame - 1, lost);
    if (marks[frame] === 'link') return nowMs[frame] === firstLinkMs;
    return !['commit', 'advance', 'setting', 'stepDown', 'proposal'].includes(kind);
  };
}

/** Merges faults that are given at the same time into one step, because the audience already knows the lesson's faults. */
function withFaultsJoined(track: TrackHandle, moments: readonly Stretch[]): readonly Stretch[] {
  const isFault = ({ from }: Stretch): boolean => track.rows.importances[from] === IMPORTANCE.fault;
  return moments.reduce<readonly Stretch[]>((all, next) => {
    const last = all.at(-1);
    return last &&
      isFault(last) &&
      isFault(next) &&
      timeOf(track, last.from) === timeOf(track, next.from)
      ? all.with(-1, { from: last.from, to: next.to })
      : [...all, next];
  }, []);
}

function clauseOf({ status, values, ms }: WriteState): string {
  const record = quoted(values.slice(0, 1));
  return status === 'acknowledged' && ms > 0
    ? t().acknowledgedAfter(record, roundedDuration(ms))
    : t()[`write.${status}`](record);
}

function ruleOf(setting: string, { config }: TrackHandle): string {
  const { name, value } = readSetting(setting);
  if (name === MIN_ISR) return t().minIsrRule(Number(value));
  const isHeeded = !('kafka' in config) || config.kafka.behaviour.uncleanElectionSetting;
  if (name === UNCLEAN && !isHeeded) return t().uncleanIgnored;
  if (name === UNCLEAN) return value === 'true' ? t().uncleanRule : t().cleanRule;
  if (value === 'all') return t().acksAllRule;
  return value === '1' ? t().acksOneRule : t().acksZeroRule;
}
