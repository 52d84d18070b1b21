/** Seeded runs of both models. */
import { memoize } from 'es-toolkit';
import * as fc from 'fast-check';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/config';
import { defined } from '#sim/core/testing/defined';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { kafka } from '#sim/models/kafka/model';
import {
  anyOutageWalk,
  anyTopicsWalk,
  anyWalk,
  anyZoneWalk,
  walk,
} from '#sim/models/kafka/testing/walk';
import { harmfulWalk } from '#sim/models/kafka/testing/walk-losses';
import { miniKafka } from '#sim/models/minikafka/model';
import { anyRun } from '#sim/models/minikafka/testing/arbitrary';
import { commandsWith, messOf } from '#analysis/debrief/testing/mess';

export interface Run {
  readonly modelId: string;
  readonly config: ClusterConfig;
  readonly commands: readonly Command[];
}

export function played({ modelId, config, commands }: Run): TrackHandle {
  const track = modelId === 'kafka' ? openTrackOf(kafka, config) : openTrackOf(miniKafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

/** A walk that tends to harm records, also under older versions. Several files read the same track, so continue only a copy. */
export const harmfulRun = memoize(async (seed: number) =>
  played({ modelId: 'kafka', ...(await harmfulWalk(seed)) }),
);

const walking =
  (walks: ReturnType<typeof anyWalk>) =>
  async (seed: number): Promise<Run> => {
    const { config, wishes } = defined((await fc.sample(walks, { seed, numRuns: 1 }))[0]);
    return { modelId: 'kafka', config, commands: walk(config, wishes).commands };
  };

export const RUNS: Record<string, (seed: number) => Run | Promise<Run>> = {
  'one partition': walking(anyWalk(30)),
  zones: walking(anyZoneWalk(20)),
  'several partitions': walking(anyTopicsWalk(12)),
  outages: walking(anyOutageWalk(12)),
  'busy clients'(seed) {
    const { config, faults, lengthMs } = messOf(seed);
    return { modelId: 'kafka', config, commands: commandsWith(faults, lengthMs) };
  },
  MiniKafka: async (seed) => ({
    modelId: 'minikafka',
    ...defined((await fc.sample(anyRun(60), { seed, numRuns: 1 }))[0]),
  }),
};
