import type { Command } from '../../../../../core/command';
import type { BrokerId } from '../../../../../core/ids';
import { scenarios } from '../../../../../content/catalogue';
import { kafkaDefaults, settingsOf } from '../../../../../models/kafka/defaults';
import type { Placement } from '../../../../../models/kafka/zones/placement';
import { openTrack } from '../../../../../models/load';
import { frameData } from '../../../../../worker/frames/frame-data';
import type { FrameData } from '../../../../../worker/protocol';
import type { Moment } from '../../../../run/moment';
import { motionOf } from '../../../../run/motion';
import { countdownMs, frameAt } from '../countdown';
import { stageLayout, type StageLayout, type StageSize } from '../layout';
import { movingOf, shownFrame, stillOf, type Moving, type Still } from '../scene';

export type Size = Omit<StageSize, 'brokers' | 'hasController'>;

export const DESKTOP: Size = { width: 1366, height: 491 };

/** Every frame of a scenario, optionally on other brokers or with other commands. */
export async function framesOf(
  scenarioId: string,
  {
    brokers,
    commands,
    placement,
  }: { brokers?: readonly BrokerId[]; commands?: readonly Command[]; placement?: Placement } = {},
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
  const track = await openTrack(scenario.modelId, config);
  for (const command of commands ?? scenario.steps.map((step) => step.command))
    track.perform(command);
  return Array.from(track.frames({ from: 0, to: track.frameCount }), (frame) =>
    frameData(track, frame, { columns: 16 }),
  );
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

export type Picture = Still & Moving & { readonly layout: StageLayout };

/** What the stage draws at a moment. */
export function pictureOf(moment: Moment, size: Size = DESKTOP): Picture {
  const { before, frame } = moment;
  const layout = stageLayout({
    ...size,
    brokers: frame.view.brokers.map(({ brokerId }) => brokerId),
    hasController: frame.view.capabilities.controller,
  });
  const motion = motionOf(moment);
  const nowMs = countdownMs(moment, motion);
  const shown =
    nowMs === null || before === null
      ? shownFrame(moment, motion)
      : frameAt({ before, after: frame.view, nowMs });
  const still = stillOf(shown, layout);
  return { ...still, ...movingOf({ moment, motion, layout, still }), layout };
}
