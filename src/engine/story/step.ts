import type { SimulationEvent } from '#core/event';
import type { RecordHarm } from '#core/harms';
import type { BrokerId, FrameIndex, Ms, PartitionIndex } from '#core/ids';
import type { Situation } from '#core/invariant';
import type { ClusterView } from '#core/view';
import { lastUpTo } from '../last-up-to';

/** What a step can be about, the gravest first. */
export const STEP_KINDS = [
  'loss',
  'duplicate',
  'twoLeaders',
  'election',
  'leaderless',
  'truncation',
  'shrink',
  'expand',
  /** A request is rejected with FENCED_LEADER_EPOCH. */
  'fenced',
  'rejection',
  /** A client, a fetcher or a command fails in another way. */
  'failure',
  'fault',
  'repair',
  'stall',
  /** The high watermark moves again after a stall or an election. */
  'advance',
  'stepDown',
  'proposal',
  'reassignment',
  'setting',
  /** The run's first commit. */
  'commit',
] as const;

export type StepKind = (typeof STEP_KINDS)[number];

/** An event that a step has to tell, with its repeats. */
export interface KeyEvent {
  readonly kind: StepKind;
  /** The same for an event and its repeats. */
  readonly key: string;
  readonly frame: FrameIndex;
  /** 0 in a run with one partition. Null if the event concerns each of several. */
  readonly partition: PartitionIndex | null;
  readonly event: SimulationEvent;
  /** Its partition, or else the first. The views are kept so that wording a step needs no replay. */
  readonly before: Situation;
  readonly after: Situation;
  /** Every partition after the event. Like `before`, these can be outlines. */
  readonly views: readonly ClusterView[];
  /** Only for a rejection. */
  readonly rejection?: Rejection;
  /** How often it happened. For a loss, how many records were lost. */
  readonly count: number;
  /** Only for a loss: that of the first record. */
  readonly harm?: RecordHarm;
}

export interface Rejection {
  readonly request: 'produce' | 'fetch' | 'read' | 'alterPartition' | 'heartbeats';
  readonly error: string;
  /** The brokers whose requests were rejected. */
  readonly senders: readonly BrokerId[];
}

/** One chain of cause and effect. Both ends are inclusive. */
export interface StoryStep {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
  /** Where its first occurrence is complete. Only repeats follow. */
  readonly shownAt: FrameIndex;
  /** In order, and never empty. */
  readonly keyEvents: readonly KeyEvent[];
  /** The one that the headline tells. */
  readonly main: KeyEvent;
  /** Whether a command did this by itself, without the clock. */
  readonly isCommanded: boolean;
  /** The place in the story of the step before this one; -1 for the first. */
  readonly previous: number;
}

/** What the steps so far have told about a partition. */
export interface PartitionMemory {
  /** After `resumed`, a further stall is the same news until something else has happened. */
  readonly watermark: 'moving' | 'stalled' | 'resumed' | 'elected';
  readonly electedMs: Ms;
  readonly hasTwoLeaders: boolean;
}

export interface Memory {
  readonly hasCommitted: boolean;
  /** By partition; a partition without an entry has had no step. */
  readonly partitions: readonly (PartitionMemory | undefined)[];
  /** The keys of the rejections and failures that have been told since the cluster last changed. */
  readonly failures: readonly string[];
}

/** A step as it was at frame `to`. */
export interface StoryEntry extends StoryStep {
  readonly memory: Memory;
  /** The model's state after frame `to`, for Why not. A repeat has none. */
  readonly state: unknown;
}

/**
 * One entry for each frame that began or extended a step. Entries never change, so the story of a shorter run is a
 * prefix of this list, and only the newest step can still grow.
 */
export type Story = readonly StoryEntry[];

/** The newest step at a frame, as it was then. */
export function stepUpTo(story: Story, frame: FrameIndex): StoryEntry | undefined {
  return story[lastUpTo(story, frame, ({ to }) => to)];
}

/** The last step that begins at or before a frame, with all that it came to. */
export function stepFrom(story: Story, frame: FrameIndex): StoryStep | undefined {
  return story[lastUpTo(story, frame, ({ from }) => from)];
}

/** The first step that ends at or after a frame. */
export function stepAhead(story: Story, frame: FrameIndex): StoryStep | undefined {
  const entry = story[lastUpTo(story, frame - 1, ({ to }) => to) + 1];
  return entry && stepFrom(story, entry.from);
}

/** The steps that had ended by `upTo`, or were under way then, from the newest to the oldest. */
export function* stepsBack(story: Story, upTo: FrameIndex = Infinity): Generator<StoryStep> {
  for (let step = stepUpTo(story, upTo); step !== undefined; step = story[step.previous])
    yield step;
}

/** The steps that end after one frame and up to another, in order. */
export function stepsIn(story: Story, after = -1, upTo = Infinity): readonly StoryStep[] {
  const steps: StoryStep[] = [];
  for (const step of stepsBack(story, upTo)) {
    if (step.to <= after) break;
    steps.push(step);
  }
  return steps.reverse();
}

/** What a step tells about a partition. Null stands for the whole cluster. */
export function keyEventsIn(
  { keyEvents }: StoryStep,
  partition: PartitionIndex | null,
): readonly KeyEvent[] {
  return keyEvents.filter(
    (each) => partition === null || (each.partition ?? partition) === partition,
  );
}

export function concernsPartition(step: StoryStep, partition: PartitionIndex | null): boolean {
  return partition === null || keyEventsIn(step, partition).length > 0;
}

/** Sorts the gravest first. */
export function byGravity(one: { kind: StepKind }, other: { kind: StepKind }): number {
  return STEP_KINDS.indexOf(one.kind) - STEP_KINDS.indexOf(other.kind);
}

/** A fault comes before its consequences. Otherwise the gravest is told first. */
export function mainOf(keyEvents: readonly KeyEvent[]): KeyEvent {
  const [gravest] = keyEvents.toSorted(byGravity);
  const [fault, repair] = ['fault', 'repair'].map((one) =>
    keyEvents.find(({ kind }) => kind === one),
  );
  const main = fault ?? repair ?? gravest;
  if (main === undefined) throw new RangeError('a step has no key event');
  return main;
}
