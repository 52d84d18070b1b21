import type { Command } from '#core/command';
import type { ClusterConfig } from '#core/config';
import type { BrokerId } from '#core/ids';
import { scenarios } from '#content/catalogue';
import { kafkaDefaults, settingsOf } from '#models/kafka/defaults';
import type { Placement } from '#models/kafka/zones/placement';
import { openTrack } from '#models/load';
import { framesWithPassages } from '#worker/frames/passages';
import { scriptOf } from '#worker/frames/subject/script';
import { sharedSteps } from '#worker/scenarios/lesson';
import { subjectOf } from '#worker/frames/subject/subject';
import type { FrameData, Subject } from '#worker/protocol/index';
import type { Moment } from '../../../../run/moment';
import { motionOf, phaseOf } from '../../../../run/motion';
import type { Attention } from '../emphasis';
import { keyframeAt } from '../keyframe';
import { stageLayout, type StageSize } from '../layout';
import type { Picture } from '../picture';
import { contentsOf, pictureBetween, sceneOf, type Scene } from '../scene';

export type Size = Omit<StageSize, 'brokers' | 'hasController'>;

export const DESKTOP: Size = { width: 1366, height: 491 };

/** Every frame of a scenario, optionally on other brokers or with other commands. */
export async function framesOf(
  scenarioId: string,
  {
    brokers,
    commands,
    placement,
    pinnedMetrics = [],
    isFreePlay = false,
    partition,
  }: {
    pinnedMetrics?: readonly string[];
    isFreePlay?: boolean;
    /** The one to open, if the run has several. */
    partition?: number;
    brokers?: readonly BrokerId[];
    commands?: readonly Command[];
    placement?: Placement;
  } = {},
): Promise<readonly FrameData[]> {
  const scenario = scenarios.find(({ id }) => id === scenarioId);
  if (scenario === undefined) throw new Error(`There is no scenario ${scenarioId}.`);
  let { config } = scenario;
  if (brokers !== undefined) {
    const { replicas, metadataMs } = kafkaDefaults(brokers);
    config = {
      ...config,
      brokers,
      kafka: { ...settingsOf(config), replicas, metadataMs, ...placement },
    };
  }
  let track = await openTrack(scenario.modelId, config);
  for (const command of commands ?? scenario.steps.map((step) => step.command))
    track.perform(command);
  const script = scriptOf(isFreePlay ? null : scenario, track, sharedSteps(scenario, track));
  if (partition !== undefined && track.partitionNames.length > 0)
    track = track.inPartition(partition);
  const all = track.frames({ from: 0, to: track.frameCount });
  const frames = framesWithPassages(track, all, { columns: 16, script, pinnedMetrics });
  for (const data of frames) derivations.set(data, () => subjectOf(track, track.frame(data.index)));
  return frames;
}

/** Every frame of a run without a scenario. */
export async function framesOfRun(
  modelId: string,
  config: ClusterConfig,
  commands: readonly Command[],
): Promise<readonly FrameData[]> {
  const track = await openTrack(modelId, config);
  for (const command of commands) track.perform(command);
  return framesWithPassages(track, track.frames({ from: 0, to: track.frameCount }), {
    columns: 16,
  });
}

const derivations = new WeakMap<FrameData, () => Subject>();

/** The subject that a frame from `framesOf` has without its scenario, as in a comparison. */
export function derivedSubjectOf(frame: FrameData): Subject {
  return derivations.get(frame)?.() ?? frame.subject;
}

/** The moment on the way to the first frame that matches. */
export function momentAt(
  frames: readonly FrameData[],
  matches: (frame: FrameData) => boolean,
  progress = 1,
): Moment {
  const frame = frames.find(matches);
  if (frame === undefined) throw new Error('No frame matches.');
  return { before: frames[frame.index - 1] ?? null, frame, progress };
}

export type Drawn = Picture & Pick<Scene, 'bar' | 'layout' | 'columns'>;

/** What the stage draws while a phase passes, from 0 to 1. After the last phase, the frame is at rest. */
export function picturesIn(
  moment: Pick<Moment, 'before' | 'frame'> & { phase: number },
  size: Size = DESKTOP,
  { isStepping = false, ...attention }: Attention & { isStepping?: boolean } = {},
): (share: number) => Drawn {
  const { frame, phase } = moment;
  const regions = stageLayout({ ...size, ...contentsOf(frame, size.internals ?? []) });
  const sceneAt = (at: number) => sceneOf(keyframeAt(moment, at, isStepping), regions, attention);
  const kind = frame.transition.phases[phase]?.kind;
  const to = sceneAt(phase);
  const from = kind ? sceneAt(phase - 1) : to;
  return (share) => ({
    ...(share === 1
      ? to.picture
      : pictureBetween({ from, to, share: () => share, isLinear: kind === 'countdown' })),
    bar: to.bar,
    layout: to.layout,
    columns: to.columns,
  });
}

/** What the stage draws at a moment. */
export function pictureOf(
  moment: Moment,
  size: Size = DESKTOP,
  selected: number | null = null,
): Drawn {
  return picturesIn({ ...moment, phase: phaseOf(moment) }, size, { selected })(
    motionOf(moment).share,
  );
}
