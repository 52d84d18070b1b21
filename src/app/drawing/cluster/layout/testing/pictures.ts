import type { Command } from '#core/command';
import type { BrokerId } from '#core/ids';
import type { KafkaBehaviour, KafkaSettings } from '#models/kafka/config-schema';
import { kafkaCluster } from '#models/kafka/scenario-config';
import type { TopicSetup } from '#models/kafka/topics/topic-setup';
import type { Placement } from '#models/kafka/zones/placement';
import { openTrack } from '#models/load';
import { frameData } from '#worker/frames/frame-data';
import type { FrameData } from '#worker/protocol/index';
import type { Moment } from '../../../../run/moment';
import { motionOf, phaseOf } from '../../../../run/motion';
import { emphasisOf } from '../../../stage/layout/emphasis';
import { keyframeAt } from '../../../stage/layout/keyframe';
import { DESKTOP, type Size } from '../../../stage/layout/testing/pictures';
import { tween } from '../../../stage/layout/tween';
import { gridOf, type Grid } from '../grid';
import { clusterRequests } from '../requests';
import { slidingOf, wordsAt, type Sliding } from '../transitions';
import { clusterScene, gridContents, type ClusterScene } from '../scene';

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

export interface ClusterPicture extends ClusterScene, Sliding, ReturnType<typeof clusterRequests> {
  readonly grid: Grid;
}

/** What the cluster view draws at a moment. */
export function clusterPictureOf(moment: Moment, size: Size = DESKTOP): ClusterPicture {
  const grid = gridOf({ ...size, ...gridContents(moment.frame) });
  const layOut = (phase: number) => {
    const keyframe = keyframeAt(moment, phase, false);
    const emphasis = emphasisOf(keyframe, []);
    const scene = clusterScene(keyframe.frame, grid, emphasis);
    return { scene, traffic: clusterRequests(keyframe, { scene, grid, emphasis }) };
  };
  const { share, pace } = motionOf(moment);
  const to = layOut(phaseOf(moment));
  const from = pace === 'still' ? to : layOut(phaseOf(moment) - 1);
  const travel = tween({ from: from.traffic, to: to.traffic, share: () => share });
  const slide = { scene: to.scene, former: from.scene, grid };
  const change = travel.moved();
  return { ...wordsAt(slide, change), ...slidingOf(slide, change), ...travel.picture, grid };
}
