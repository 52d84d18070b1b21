import type { Command } from '../../../../../core/command';
import type { BrokerId } from '../../../../../core/ids';
import type { KafkaBehaviour, KafkaSettings } from '../../../../../models/kafka/config-schema';
import { kafkaCluster } from '../../../../../models/kafka/scenario-config';
import type { TopicSetup } from '../../../../../models/kafka/topics/topic-setup';
import type { Placement } from '../../../../../models/kafka/zones/placement';
import { openTrack } from '../../../../../models/load';
import { frameData } from '../../../../../worker/frames/frame-data';
import type { FrameData } from '../../../../../worker/protocol';
import type { Moment } from '../../../../run/moment';
import { motionOf, phaseOf, shownFrame } from '../../../../run/motion';
import { phase as eased, type Box } from '../../../../ui/layout/geometry';
import { countdownMs, frameAt, hasCountdown } from '../../../stage/layout/countdown';
import { emphasisOf } from '../../../stage/layout/emphasis';
import { DESKTOP, type Size } from '../../../stage/layout/testing/pictures';
import { placeOf, tokensOf, type Token } from '../flights';
import { gridOf, type Grid } from '../grid';
import { crownPath, slides, slidingOf, wordsAt, type Sliding } from '../transitions';
import {
  changedColumns,
  clusterScene,
  formerScene,
  gridContents,
  type ClusterScene,
} from '../scene';

export interface Setup {
  readonly brokers: readonly BrokerId[];
  readonly topics: readonly TopicSetup[];
  readonly commands: readonly Command[];
  readonly placement?: Placement;
  readonly settings?: Partial<KafkaSettings>;
  readonly behaviour?: KafkaBehaviour;
}

/** Every frame of a run with a producer named `p`, in the cluster view or with one partition open. */
export async function clusterFrames(
  { brokers, topics, commands, placement, settings, behaviour }: Setup,
  partition: number | null = null,
): Promise<readonly FrameData[]> {
  const whole = await openTrack('kafka', {
    ...kafkaCluster({
      brokers,
      kafka: {
        topics,
        startAtRest: true,
        ...placement,
        ...settings,
        ...(behaviour !== undefined && { behaviour }),
      },
    }),
    clients: { producers: [{ client: 'p', config: {} }], consumers: [] },
  });
  for (const command of commands) whole.perform(command);
  const track = whole.inPartition(partition);
  return Array.from(track.frames({ from: 0, to: track.frameCount }), (frame) =>
    frameData(track, frame, { columns: 16 }),
  );
}

export interface ClusterPicture extends ClusterScene, Sliding {
  readonly grid: Grid;
  /** `box` is where a token is; null once it has landed. */
  readonly tokens: readonly (Token & { readonly box: Box | null })[];
}

/** What the cluster view draws at a moment. */
export function clusterPictureOf(moment: Moment, size: Size = DESKTOP): ClusterPicture {
  const { before, frame } = moment;
  const grid = gridOf({ ...size, ...gridContents(frame) });
  const motion = motionOf(moment);
  const [shown, isAtRest] = [shownFrame(moment), motion.pace === 'still'];
  const nowMs =
    shown !== frame && hasCountdown(shown, frame) ? countdownMs(shown, frame, motion.nowMs) : null;
  const drawn = nowMs === null ? shown : frameAt({ before: shown, after: frame.view, nowMs });
  const { coloursEpochs } = frame.staging;
  const changed = changedColumns(frame, { isAtRest, isStepping: false, isOverview: false });
  const look = { isAtRest, changed, coloursEpochs };
  const former =
    shown === frame && !isAtRest && before !== null && slides(before, frame)
      ? formerScene(before, frame, grid, look)
      : null;
  const slide = { scene: clusterScene(drawn, grid, look), former, grid };
  const change = eased(motion.change, { from: 0, to: 1 });
  const scene = wordsAt(slide, change);
  const tokens = tokensOf({
    frame,
    shown,
    phase: phaseOf(moment),
    emphasis: emphasisOf({ frame, shown, internals: [], isAtRest }),
    coloursEpochs,
    handovers: slide.scene.columns.map((column, index) =>
      crownPath(column, former?.columns[index]),
    ),
    grid,
    scene,
  });
  return {
    ...scene,
    ...slidingOf(slide, change),
    grid,
    tokens: tokens.map((token) => ({
      ...token,
      box: token.shape && placeOf(token, token.shape, motion.share),
    })),
  };
}
