import { faultsFor, readSetting, WHAT_IF_FAULTS, type AskedFault } from '#lessons/what-if';
import { forkAt } from '#engine/fork';
import { whatIfId, type AskedWhatIf } from '#lessons/what-if-id';
import type { StoryStep } from '#engine/story/step';
import type { TrackHandle } from '#engine/track-handle';
import { scriptOf } from '../frames/subject/script';
import t from '#texts/what-if';
import { momentsOf } from '../runs/chosen-steps';
import { newRun } from '../runs/load-run';
import type { OpenRun } from '../runs/open-run';
import type { RunContext } from '../runs/run-context';
import { sharedCommands } from '../scenarios/lesson';
import { withProgress } from '../tasks/long-task';
import { checkFrame } from '../validation/check-frame';
import { Rejection } from '../validation/rejection';
import { otherSettingsOf } from '../vary/other-settings';
import { answerOf } from './answer';
import { narrationOf, type Narrated } from './narration';
import { comparing, replayWith } from './other-setting';
import { playOut } from './play-out';

const MOMENTS_MAX = 5;

/** The run that answers a question about a frame of `origin`. It is never stored. */
export async function whatIfRun(
  { repository, scenarios }: Pick<RunContext, 'repository' | 'scenarios'>,
  origin: OpenRun,
  asked: AskedWhatIf,
): Promise<OpenRun> {
  const fork = forkAt(origin.track, checkFrame(origin.track, asked.frame, 'frame'));
  const copy = fork.track.upTo(fork.commandNumber);
  const { setting } = asked;
  if (setting !== undefined && !otherSettingsOf(origin.track).includes(setting))
    throw notPossible();
  const lesson = scenarios.cachedOf(origin);
  const shared = sharedCommands(lesson, origin.track);
  const script =
    origin.narration?.scriptFor(origin.track) ?? scriptOf(lesson, origin.track, shared);
  const narrated =
    asked.fault === undefined
      ? await withProgress(
          comparing({
            original: origin.track,
            varied: await replayWith(origin.run, origin.track, asked.setting),
            setting: asked.setting,
            stops: script.stops.map(({ frame }) => origin.track.commandNumberOf(frame)),
            asked: fork.commandNumber,
            hasOpenQuestion:
              lesson?.steps.slice(fork.commandNumber, shared).some(({ question }) => question) ??
              false,
          }),
          t().computing,
        )
      : await withFault(origin, copy, asked);
  const { track, start } = narrated;
  const chain = [...(origin.narration?.asked ?? []), { ...asked, view: copy.end.view }];
  const identity = {
    runId: whatIfId(asked),
    kind: 'scenario',
    scenarioId: null,
    forkedFrom: null,
    config: track.config,
  } as const;
  return {
    ...newRun(
      repository,
      { ...origin.run, ...identity, title: repository.titleOf(origin.run) },
      track,
    ),
    playhead: start,
    isEphemeral: true,
    narration: narrationOf(narrated, chain, script.stagingAt(asked.frame)),
  };
}

/** Plays out a what-if about a fault, and the run to compare it with. `shown` ends where the question was asked, and is not changed. */
async function withFault(
  { run, narration }: OpenRun,
  shown: TrackHandle,
  { fault, target, setting }: AskedFault & { readonly setting?: string },
): Promise<Narrated> {
  const copy = () => shown.upTo(shown.commands.length);
  const commandsIn = ({ end, partitionNames }: TrackHandle) =>
    WHAT_IF_FAULTS.includes(fault)
      ? (faultsFor(target, end.view, partitionNames.length > 0)[fault] ?? [])
      : [];
  const varied = setting === undefined ? copy() : await replayWith(run, shown, setting);
  const commands = commandsIn(varied);
  if (commands.length === 0) throw notPossible();
  const earlierAcks = narration?.asked?.map((one) => acksOf(one.setting)).findLast(Boolean);
  const played = await withProgress(
    playOut(varied, commands, acksOf(setting) ?? earlierAcks),
    t().computing,
  );
  const without = await withProgress(
    playOut(copy(), setting === undefined ? [] : commandsIn(shown), earlierAcks),
    t().computing,
  );
  const { track, start, before, faultEnd, acks, lasting } = played;
  return {
    track,
    start,
    moments: [
      { from: before + 1, to: faultEnd + 1 },
      ...momentsOf(track, {
        after: track.commandNumberOf(faultEnd),
        most: MOMENTS_MAX,
        isRelevant: firstOfEach(),
      }),
    ],
    opening: () => [t().producerWrites(acks), ...(lasting.length > 0 ? [t().faultsLast] : [])],
    answer: () => answerOf(played, without, setting),
  };
}

/** A filter that keeps only the first of each repeated step. The writes only probe the cluster, so their success gets no step. */
function firstOfEach(): (step: StoryStep) => boolean {
  const seen = new Set<string>();
  return ({ main: { kind, key, rejection } }) =>
    !['commit', 'advance', 'setting', 'failure', 'stepDown'].includes(kind) &&
    seen.size < seen.add(`${kind} ${rejection === undefined ? key : ''}`).size;
}

function acksOf(setting = ''): string | undefined {
  const { name, value } = readSetting(setting);
  return name === 'acks' ? value : undefined;
}

function notPossible(): Rejection {
  return new Rejection({ kind: 'input', field: null }, () => ({
    reason: t().notPossible,
    advice: t().chooseAnother,
  }));
}
