import type { Command } from '#sim/core/command';
import type { CommandNumber } from '#base/ids';
import type { ClusterConfig } from '#sim/core/model';
import {
  alignByCommands,
  alignByTime,
  mapPair,
  type Instant,
  type Pair,
} from '#sim/engine/comparison/axis';
import type { Difference } from '#sim/engine/comparison/difference';
import type { TrackHandle } from '#sim/engine/track-handle';
import { isShareCode } from '#base/input/share-code';
import { lessonStepsOf } from '#documents/lessons/check';
import { configOfSide, type Comparison, type Side } from '#documents/lessons/comparison';
import { comparisons } from '#content/comparisons/index';
import { modelPairs, type StepLabel } from '#content/comparisons/model-pairs';
import modelDifferences from '#texts/model-differences';
import { differenceId, differenceTexts } from '#content/comparisons/model-differences';
import { loadModel, openTrack } from '#sim/models/load';
import { replayScript, type Script } from '#analysis/frames/subject/script';
import { withProgress } from '../tasks/long-task';
import { keptSettingsOf } from '#analysis/compare/kept-settings';
import { withLastLoss } from '#analysis/compare/last-loss';
import { withLastPause } from '#analysis/compare/last-pause';
import {
  namesBySetting,
  namesByTitle,
  productName,
  type RunName,
} from '#analysis/compare/run-names';
import { findRun } from '../runs/find-run';
import { replayLink } from '../links/read-link';
import t from '#texts/comparisons';
import type { ComparisonInfo, ComparisonSource, SettingChanges } from '#analysis/reports/index';
import { UnusableRun } from '../storage/store-problem';
import type { RunContext } from '../runs/run-context';
import { namesMessage } from '#analysis/vary/faults';
import { changesFor } from '#analysis/vary/named-settings';
import { replayWith } from '#analysis/vary/replay-varied';
import { cannotCompare } from '#analysis/vary/settings';
import { isolate } from '#base/i18n/user-text';
import worker from '#texts/worker';

type Context = Pick<RunContext, 'scenarios' | 'repository' | 'runs' | 'loader'>;

interface ComparedTexts {
  readonly title: string;
  readonly names: Pair<RunName>;
  readonly keptSettings?: string | null;
  readonly outcomes?: Pair<string>;
  readonly steps?: ComparisonInfo['steps'];
}

export interface ComparedRuns {
  readonly tracks: Pair<TrackHandle>;
  readonly instants: readonly Instant[];
  /** Returns the comparison's texts in the language that is chosen at the time of the call. */
  readonly texts: () => ComparedTexts;
  readonly script?: Script;
  readonly focus?: Difference['kind'];
  readonly kip?: Comparison;
  readonly differsFromLink?: boolean;
  readonly hitsOtherMessages?: boolean;
}

/** Replays and aligns the two runs of a comparison. Rejects with a Rejection if they do not exist or cannot be compared. */
export function comparedRuns(context: Context, source: ComparisonSource): Promise<ComparedRuns> {
  switch (source.kind) {
    case 'kips':
      return twoVersions(source.id);
    case 'versus':
      return twoModels(source.id);
    case 'runs':
      return twoRuns(context, [source.run, source.other]);
    case 'changes':
      return changedRun(context, source.run, source.changes);
    case 'replay':
      return replayedStep(context, source.run, source.step);
  }
}

async function twoVersions(id: string): Promise<ComparedRuns> {
  const kip = comparisons.find((each) => each.id === id);
  if (kip === undefined) throw cannotCompare(t().unknownComparison(id));
  const trackOfSide = (side: Side) => trackOf('kafka', configOfSide(kip, side), kip.commands);
  const tracks = [await trackOfSide(kip.before), await trackOfSide(kip.after)] as const;
  const sides = [kip.before, kip.after] as const;
  return {
    tracks,
    instants: alignByTime(tracks),
    texts: () => ({
      title: kip.title,
      names: mapPair(sides, ({ name }) => productName(name.replace(/\d/, 'Kafka $&'))),
      outcomes: mapPair(sides, ({ outcome }) => outcome),
    }),
    kip,
  };
}

async function twoModels(id: string): Promise<ComparedRuns> {
  const pair = modelPairs.find(({ difference }) => differenceId(difference) === id);
  if (pair === undefined) throw cannotCompare(t().unknownComparison(id));
  const tracks = [
    await openTrack('minikafka', pair.miniKafka),
    await openTrack('kafka', pair.kafka),
  ] as const;
  const ends: { label: StepLabel | 'start'; commandNumbers: Pair<CommandNumber> }[] = [
    { label: 'start', commandNumbers: [0, 0] },
  ];
  for (const { label, miniKafka, kafka } of pair.steps) {
    for (const command of miniKafka) tracks[0].perform(command);
    for (const command of kafka) tracks[1].perform(command);
    ends.push({ label, commandNumbers: mapPair(tracks, ({ commands }) => commands.length) });
  }
  const instants = alignByCommands(
    tracks,
    ends.map(({ commandNumbers }) => commandNumbers),
  );
  const settled = instants.flatMap(({ isSettled }, at) => (isSettled ? [at] : []));
  const texts = (): ComparedTexts => {
    const { title, miniKafka, kafka } = differenceTexts(pair.difference);
    return {
      title,
      names: [productName('MiniKafka'), productName('Kafka')],
      outcomes: [miniKafka, kafka],
      steps: ends.map(({ label }, index) => ({
        label,
        name: modelDifferences()[`${label}Step`],
        at: settled[index] ?? 0,
      })),
    };
  };
  return { tracks, instants, texts, focus: pair.focus };
}

async function twoRuns(context: Context, ids: Pair<string>): Promise<ComparedRuns> {
  const [a, b] = [await comparedRun(context, ids[0]), await comparedRun(context, ids[1])];
  if (a.run.modelId !== b.run.modelId) throw cannotCompare(t().differentModels);
  const tracks = [a.track, b.track] as const;
  return {
    tracks,
    instants: alignByTime(tracks),
    texts: () => ({
      title: t().twoRuns(a.title(), b.title()),
      names: namesByTitle([a.title(), b.title()]),
    }),
    differsFromLink: a.isDifferent || b.isDifferent,
  };
}

async function changedRun(context: Context, id: string, changes: SettingChanges) {
  return await twoConfigurations(await comparedRun(context, id), changes);
}

/** A lesson up to a step, beside the same commands with the settings of that step's replay. */
async function replayedStep(context: Context, id: string, label: string): Promise<ComparedRuns> {
  const lesson = await context.scenarios.find(id);
  const { commandNumber, step } =
    (lesson ? lessonStepsOf(lesson) : []).find((each) => each.step.label === label) ?? {};
  if (lesson === null || commandNumber === undefined || step?.replay === undefined)
    throw cannotCompare(t().noReplay(label));
  const whole = await comparedRun(context, id);
  const track = withLastLoss(whole.track.upTo(commandNumber));
  const runs = await twoConfigurations({ ...whole, track }, changesFor(track, step.replay));
  return { ...runs, script: replayScript(lesson, track) };
}

async function twoConfigurations(
  { run, track, title, isDifferent }: Awaited<ReturnType<typeof comparedRun>>,
  changes: SettingChanges,
): Promise<ComparedRuns> {
  const changed = await withProgress(
    replayWith(await loadModel(run.modelId), track, changes, { checksMessages: true }),
    worker().replaying(isolate(run.title)),
  );
  const tracks = withLastPause([track, changed]);
  return {
    tracks,
    instants: alignByTime(tracks),
    texts() {
      const names = namesBySetting(tracks, changes);
      return {
        title: t().changedRun(title(), names[1].name),
        names,
        keptSettings: keptSettingsOf(changed, changes),
      };
    },
    differsFromLink: isDifferent,
    hitsOtherMessages: messagesHit(changed) !== messagesHit(track),
  };
}

/** The kind, sender and receiver of each message that a command targeted by id, as one text for comparing two runs. */
function messagesHit(track: TrackHandle): string {
  const hits = track.commands.flatMap((command, index) => {
    if (!namesMessage(command)) return [];
    const { event } = track.frame(track.commandStarts[index + 1] ?? 0);
    return [event.type === 'MessageChanged' ? [event.kind, event.from, event.to] : null];
  });
  return JSON.stringify(hits);
}

/** One side of a comparison: a scenario, a stored run, or what a share code carries. */
export async function comparedRun(context: Context, id: string) {
  if (isShareCode(id)) {
    const { run, track, isDifferent } = await replayLink(id);
    return {
      run,
      track,
      title: () => run.title,
      isDifferent,
    };
  }
  const found = await findRun(context, id).catch((error: unknown) => {
    throw error instanceof UnusableRun ? cannotCompare(error.trouble.sentence) : error;
  });
  if (found === null) throw cannotCompare(t().unknownRun(id));
  const { run, track } = found;
  return {
    run,
    track,
    title: () => context.repository.titleOf(run),
    isDifferent: false,
  };
}

async function trackOf(
  modelId: string,
  config: ClusterConfig,
  commands: readonly Command[],
): Promise<TrackHandle> {
  const track = await openTrack(modelId, config);
  for (const command of commands) track.perform(command);
  return track;
}
