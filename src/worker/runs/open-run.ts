import { isLive } from '#core/command';
import type { FrameIndex, CommandNumber } from '#core/ids';
import type { TrackHandle } from '#engine/track-handle';
import type { WhatIfAbout } from '#lessons/what-if-question';
import type { Script } from '../frames/subject/script';
import type { RunInfo, StorageTrouble } from '../protocol';
import type { Run } from '../storage/run';
import type { RunWriter } from '../storage/run-writer';
import type { RunLock, Role } from '../tabs/tabs';

/** A run that is loaded in this tab: its identity, its frames and its storage. */
export interface OpenRun {
  run: Run;
  /** What is shown: the run without its undone commands. */
  track: TrackHandle;
  /** The run as it is stored, including undone commands. It is `track` itself if there are none. */
  fullTrack: TrackHandle;
  playhead: FrameIndex;
  /** Exercises that this run solves, with the first frame at which it does. */
  solved: ReadonlyMap<string, FrameIndex>;
  /** Where it is written; null for a reader and for a run that goes on in memory. */
  writer: RunWriter | null;
  /** The writer to retry with when the run is reopened, if a write failed; otherwise null. */
  retry: RunWriter | null;
  trouble: StorageTrouble | null;
  /** An ephemeral run is neither stored nor listed until the user acts on it. */
  isEphemeral: boolean;
  /** Only for a draft, which stays ephemeral: the run whose fault is being dragged. */
  readonly draftOf?: Run;
  /** Only for a position of a Try it or a what-if, which stay ephemeral. */
  readonly narration?: Narration;
}

/** Takes the place of what a lesson says about its own run. */
export interface Narration {
  /** `shown` is the run, or one of its partitions. */
  scriptFor(shown: TrackHandle): Script;
  /** Only for a what-if: its question, after those that it builds on. */
  readonly asked?: readonly WhatIfAbout[];
  /** In the language that is chosen by then. */
  info(): Pick<RunInfo, 'language' | 'steps' | 'tryIt' | 'whatIf'>;
}

/** How many of the run's newest commands are undone. */
export function undoneCount({
  fullTrack,
  track,
}: Pick<OpenRun, 'fullTrack' | 'track'>): CommandNumber {
  return fullTrack.commands.length - track.commands.length;
}

/** The last command of the run after an undo; -1 if there is no command to undo. Live play goes with the command before it. */
export function undoTarget({ track }: OpenRun): CommandNumber {
  return track.commands.findLastIndex((command) => !isLive(command));
}

/** The last command of the run after a redo. */
export function redoTarget({ track, fullTrack }: OpenRun): CommandNumber {
  const commandNumber = track.commands.length + 1;
  return isLive(fullTrack.commands[commandNumber]) ? commandNumber + 1 : commandNumber;
}

/** Shows the run up to and including a command. Later commands count as undone, and the playhead is clamped. */
export function showUpTo(open: OpenRun, commandNumber: CommandNumber): void {
  const { fullTrack } = open;
  if (commandNumber !== open.track.commands.length) {
    open.track =
      commandNumber >= fullTrack.commands.length ? fullTrack : fullTrack.upTo(commandNumber);
  }
  open.playhead = Math.min(open.playhead, open.track.frameCount - 1);
}

/** Lets a run that fell back to memory after a failed write be written again. */
export function retryWriting(open: OpenRun): void {
  if (open.retry === null) return;
  open.writer = open.retry;
  open.retry = null;
}

/** A run that at least one session shows, with this tab's lock on it. */
export interface ActiveRun {
  open: OpenRun;
  readonly lock: RunLock;
  role: Role;
  /** This tab holds the lock, and has yet to reload the run as its writer. */
  isPromoted: boolean;
  /** How many `opened` responses the page has not yet released with `closeRun`. */
  references: number;
}

/** A draft's id names its original, because the page can ask for a draft that has been closed in the meantime. */
export function draftId(originalId: string, unique: string): string {
  return `draft-${unique}-of-${originalId}`;
}

/** Null unless this is a {@link draftId}. */
export function originalOfDraft(runId: string): string | null {
  return /^draft-\w+-of-(.+)$/.exec(runId)?.[1] ?? null;
}
