import { range } from 'd3';
import * as fc from 'fast-check';
import type { Command } from '#sim/core/command';
import type { TrackHandle } from '#sim/engine/track-handle';
import { chosen } from '#base/i18n/texts';
import type { BrokerId } from '#base/ids';
import { defined } from '#sim/core/testing/defined';
import { modelOf } from '#sim/models/index';
import { anyWalk, walk } from '#sim/models/kafka/testing/walk';
import { scenarios } from '#content/catalogue';
import { replayed } from '#content/testing/replayed';
import type { Scenario } from '#documents/lessons/scenario';
import { kafkaDefaults, settingsOf } from '#sim/models/kafka/defaults';
import type { Placement } from '#sim/models/kafka/zones/placement';
import { openTrack } from '#sim/models/load';
import { framesWithPassages } from '#analysis/frames/passages';
import { scriptOf } from '#analysis/frames/subject/script';
import { sharedCommands } from '#analysis/scenarios/lesson';
import type { FrameData } from '#analysis/reports/index';

interface Variation {
  readonly isFreePlay?: boolean;
  /** The one to open, if the run has several. */
  readonly partition?: number;
  readonly brokers?: readonly BrokerId[];
  readonly commands?: readonly Command[];
  readonly placement?: Placement;
}

/** By language and scenario, because a frame has sentences. */
const sharedFrames = new Map<string, readonly FrameData[]>();

/** Every frame of a scenario, optionally on other brokers or with other commands. Without a variation, all tests share them. */
export async function framesOf(
  scenarioId: string,
  variation?: Variation,
): Promise<readonly FrameData[]> {
  const scenario = scenarios.find(({ id }) => id === scenarioId);
  if (scenario === undefined) throw new Error(`There is no scenario ${scenarioId}.`);
  if (variation !== undefined)
    return framesIn(scenario, await trackOf(scenario, variation), variation);
  const key = `${chosen().language} ${scenarioId}`;
  const frames = sharedFrames.get(key) ?? framesIn(scenario, await replayed(scenarioId), {});
  sharedFrames.set(key, frames);
  return frames;
}

async function trackOf(
  scenario: Scenario,
  { brokers, commands, placement }: Variation,
): Promise<TrackHandle> {
  if (brokers === undefined && commands === undefined) return await replayed(scenario.id);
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
  for (const command of commands ?? scenario.steps.map((entry) => entry.command))
    track.perform(command);
  return track;
}

function framesIn(
  scenario: Scenario,
  run: TrackHandle,
  { isFreePlay = false, partition }: Variation,
): readonly FrameData[] {
  const script = scriptOf(isFreePlay ? null : scenario, run, sharedCommands(scenario, run));
  const track =
    partition !== undefined && run.partitionNames.length > 0 ? run.inPartition(partition) : run;
  const all = track.frames({ from: 0, to: track.frameCount });
  return framesWithPassages(track, all, { script });
}

/** The frames of a sandbox of `count` brokers, in which a seeded user causes random faults. */
export async function sandboxFrames(count: number, seed: number): Promise<readonly FrameData[]> {
  const brokers = range(1, count + 1);
  const config = {
    ...modelOf('kafka').defaultConfig,
    brokers,
    minInsyncReplicas: Math.min(2, count),
    replicaLagTimeMaxMs: 6_000,
    kafka: kafkaDefaults(brokers),
    clients: {
      producers: [{ client: 'producer', intervalMs: 2_000 }],
      consumers: [{ client: 'consumer', polling: true }],
    },
  };
  const { wishes } = defined(
    (await fc.sample(anyWalk(14, fc.constant(config)), { seed, numRuns: 1 }))[0],
  );
  const track = await openTrack('kafka', config);
  for (const command of walk(config, wishes).commands) track.perform(command);
  const frames = track.frames({ from: 0, to: Math.min(track.frameCount, 1_500) });
  return framesWithPassages(track, frames, { script: scriptOf(null, track, 0) });
}

/** The frames at which a lesson's steps, or those of a run's story, end. */
export function stepsIn(frames: readonly FrameData[]): readonly FrameData[] {
  return frames.filter(({ subject, index }) => subject.isNamed && index > 0);
}
