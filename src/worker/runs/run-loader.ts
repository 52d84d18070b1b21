import { isEqual } from 'es-toolkit';
import type { Scenario } from '#documents/lessons/scenario';
import { readTryPosition, type TryPosition } from '#base/input/try-position';
import { readWhatIfId, whatIfId, type AskedWhatIf } from '#documents/lessons/what-if-id';
import { isLive, type Command } from '#sim/core/command';
import type { FrameIndex, CommandNumber, Ms } from '#base/ids';
import { forkAt } from '#sim/engine/fork';
import { endsFrom } from '#sim/engine/runs-clock';
import type { TrackHandle } from '#sim/engine/track-handle';
import { scenarioOfRun } from '#documents/migrations/scenario-versions';
import { scenarioCommandCount } from '#analysis/scenarios/lesson';
import { newRun } from './load-run';
import type { RunRepository } from './run-repository';
import { inheritedPrefix, receivedPrefix, taskPrefix } from './run-purpose';
import type { Source } from '#documents/files/read-file';
import { checkCommand } from '#analysis/validation/check-input';
import { createdRun, type CreatedRun, type NewRun } from './create-run';
import { replay } from './replay';
import {
  originalOfDraft,
  redoTarget,
  undoneCount,
  undoTarget,
  type OpenRun,
  type ActiveRun,
} from './open-run';
import type { NewRunOptions, OpenTask, StorageTrouble } from '../protocol';
import { runCommand } from './run-commands';
import rejections from '#texts/rejections';
import { checkFrame } from '#analysis/validation/check-frame';
import {
  changedByAnotherTab,
  loaded,
  notFound,
  nothingTo,
  lockedByAnotherTab,
  Rejection,
  wrongInput,
} from '#analysis/validation/rejection';
import { scenarioIdOf, scenarioRun, scenarioRunId, type Run } from '../storage/run';
import type { Scenarios } from '../lessons/scenarios';
import type { StoredRun } from '../storage/stored-run';
import { UnusableRun } from '../storage/store-problem';
import type { ActiveRuns } from './active-runs';
import { offeredTypes } from '#sim/models/index';

interface Dependencies {
  readonly scenarios: Scenarios;
  readonly repository: RunRepository;
  readonly runs: ActiveRuns;
  readonly newId: () => string;
  readonly tryRun: (lesson: Scenario, position: TryPosition) => Promise<OpenRun>;
  readonly whatIfRun: (origin: OpenRun, asked: AskedWhatIf) => Promise<OpenRun>;
}

/** Decides which run a request results in: opening, creating, importing, branching, commands, undo and redo. */
export class RunLoader {
  private readonly scenarios: Scenarios;
  private readonly repository: RunRepository;
  private readonly runs: ActiveRuns;
  private readonly newId: () => string;
  private readonly tryRun: Dependencies['tryRun'];
  private readonly whatIfRun: Dependencies['whatIfRun'];

  constructor({ scenarios, repository, runs, newId, tryRun, whatIfRun }: Dependencies) {
    this.scenarios = scenarios;
    this.repository = repository;
    this.runs = runs;
    this.newId = newId;
    this.tryRun = tryRun;
    this.whatIfRun = whatIfRun;
  }

  /**
   * Opens the run that was open last, or the first scenario if that run is missing or damaged. Rejects if the run is too large
   * or the user cancels.
   */
  async openLast(): Promise<ActiveRun> {
    const last = await this.repository.store?.lastOpened().catch(() => null);
    const open = this.runs.lastOpened?.open.run.runId ?? last ?? null;
    if (open === null) return await this.openFirst();
    try {
      return await this.openRun(open, null);
    } catch (error) {
      if (error instanceof Rejection && ['limit', 'cancelled'].includes(error.of.kind)) throw error;
      // Whatever else is wrong with the last run, the page must open, so it gets the first scenario.
      const active = await this.openFirst();
      if (error instanceof Rejection) return active;
      return withTrouble(active, unplayable(error, open));
    }
  }

  /** Opens a scenario's own run at a frame, a step label or its opening step. If `at` is a Try it position, opens that run instead. */
  async openScenario(
    scenarioId: string,
    at: FrameIndex | string | null,
    keepsPlace = false,
  ): Promise<ActiveRun> {
    const scenario = await this.scenarios.find(scenarioId);
    if (scenario === null) throw notFound('scenario', scenarioId);
    const position = readTryPosition(at);
    if (position && scenario.tryIt)
      return this.runs.addUnstored(await this.tryRun(scenario, position));
    if (!keepsPlace)
      return await this.openOwnRunOf(scenario, (track) => frameIn(scenario, track, at));
    await this.repository.refresh();
    const runId = scenarioRunId(scenario);
    const frameOf = (track: TrackHandle) =>
      this.repository.has(runId) ? null : frameIn(scenario, track, null);
    return await this.runs.open(runId, scenarioRun(scenario), frameOf, { isVisit: false });
  }

  async previewScenario(scenarioId: string): Promise<ActiveRun> {
    const scenario = await this.scenarios.find(scenarioId);
    if (scenario === null) throw notFound('scenario', scenarioId);
    const source = scenarioRun(scenario);
    const run = { ...source.run, runId: `${scenario.id}@preview` };
    const open = newRun(this.repository, run, await replay(source));
    return this.runs.addUnstored({ ...open, playhead: 0, isEphemeral: true });
  }

  /** Opens a run at a frame, or at its saved playhead. If the stored run is unusable, its scenario is opened instead. */
  async openRun(runId: string, frame: FrameIndex | null, ignoresSize = false): Promise<ActiveRun> {
    const originalId = this.runs.find(runId) === null ? originalOfDraft(runId) : null;
    if (originalId !== null) return await this.openRun(originalId, null, ignoresSize);
    const asked = readWhatIfId(runId);
    if (asked !== null) return await this.openWhatIf(asked, frame);
    await this.repository.refresh();
    const frameOf = (track: TrackHandle): FrameIndex | null =>
      frame === null ? null : checkFrame(track, frame, 'frame');
    const scenario = await this.scenarios.find(scenarioIdOf(runId));
    const tried = await this.tryRunOf(runId, frame);
    if (tried !== null) return this.runs.addUnstored(tried);
    if (scenario !== null && scenarioRunId(scenario) === runId) {
      const isKnown = this.repository.has(runId);
      return await this.openOwnRunOf(scenario, (track) =>
        frame === null && !isKnown ? frameIn(scenario, track, null) : frameOf(track),
      );
    }
    const earlier = scenario && (await this.earlierRunOf(scenario, runId));
    if (scenario !== null && earlier !== null) {
      const place = frame ?? earlier.playhead ?? 0;
      return await this.openOwnRunOf(scenario, (track) => Math.min(place, track.frameCount - 1));
    }
    try {
      return await this.runs.open(runId, null, frameOf, { ignoresSize });
    } catch (error) {
      if (error instanceof UnusableRun) return await this.openInstead(error);
      throw error;
    }
  }

  /** The run of a Try it that an id names, without opening it; null for any other id. */
  async tryRunOf(runId: string, frame: FrameIndex | null): Promise<OpenRun | null> {
    const position = readTryPosition(runId.split('@')[1]);
    const lesson = position && (await this.scenarios.find(scenarioIdOf(runId)));
    return lesson ? await this.tryRun(lesson, { ...position, frame }) : null;
  }

  /** Creates a user's run: an empty one, or existing commands with another configuration. */
  async createRun(options: NewRunOptions): Promise<ActiveRun> {
    const open = options.copyAt === undefined ? null : this.runs.get(options.runId ?? '').open;
    const prefix =
      open === null ? taskPrefix(options) : inheritedPrefix(open.run.runId, open.track.commands);
    const { run, track, from, playhead } = await createdRun(
      { scenarios: this.scenarios, open },
      options,
      (run) => this.named(run, prefix),
    );
    return await this.runs.add(run, track, {
      playhead,
      from,
      isEphemeral: options.ephemeral === true,
    });
  }

  async importRun(source: Source): Promise<ActiveRun> {
    const { importedRun } = await loaded(import('./import-run'));
    return await this.add(
      await importedRun(this.scenarios, source, (run, commands) =>
        this.named(run, receivedPrefix(commands)),
      ),
    );
  }

  /** Starts a branch at the first possible point after frame `after`, and runs commands in it. */
  async branch(
    parent: ActiveRun,
    after: FrameIndex,
    commands: readonly Command[] = [],
    { copiesIfUndone = false, ...task }: OpenTask & { copiesIfUndone?: boolean } = {},
  ): Promise<ActiveRun> {
    const { track } = parent.open;
    const fork = forkAt(track, checkFrame(track, after, 'after'));
    const branch = fork.track.upTo(fork.commandNumber);
    const from = branch.frameCount;
    const prefix = inheritedPrefix(parent.open.run.runId, branch.commands, task);
    for (const command of commands) await runCommand(branch, command);
    await this.runs.keep(parent);
    const { run } = parent.open;
    // After Undo, the sandbox continues in a copy instead of a branch. The old run keeps the undone commands, for Redo.
    const isSandbox = run.scenarioId === null && run.forkedFrom === null;
    const isCopy =
      copiesIfUndone && isSandbox && undoneCount(parent.open) > 0 && after >= endsFrom(track);
    const next = isCopy
      ? this.named(run, prefix)
      : this.branchOf(run, fork.commandNumber, fork.frame, prefix);
    return await this.runs.add(next, branch, { playhead: branch.frameCount - 1, from });
  }

  /** Stores a run with an edited fault as a branch, which shares its parent's commands up to `commandNumber`. */
  async addEdited(
    parent: ActiveRun,
    track: TrackHandle,
    { commandNumber, playhead }: { commandNumber: CommandNumber; playhead: FrameIndex },
  ): Promise<ActiveRun> {
    await this.runs.keep(parent);
    const frame = track.lastFrameOf(commandNumber);
    const prefix = inheritedPrefix(parent.open.run.runId, track.commands);
    const run = this.branchOf(parent.open.run, commandNumber, frame, prefix);
    const edited = await this.runs.add(run, track, { playhead, from: frame + 1, isEdit: true });
    this.repository.edits.noteEdit(parent.open, edited.open);
    return edited;
  }

  /** Runs a command: at the end of a user's run that this tab writes, otherwise on a new branch. */
  async perform(
    active: ActiveRun,
    input: Command,
    after: FrameIndex,
    { waitMs = 0, ...task }: OpenTask & { waitMs?: Ms } = {},
  ): Promise<ActiveRun> {
    const { open, role } = active;
    const { run, track } = open;
    const command = checkCommand(input, 'command');
    if (!offeredTypes(track.modelId).includes(command.type)) {
      throw wrongInput('command.type', (t) => t.notOffered(track.modelTitle, command.type));
    }
    if (isLive(command)) throw wrongInput('command.live', (t) => t.liveIsNoCommand);
    const canRedo = undoneCount(open) > 0 || this.repository.edits.redoOf(open) !== null;
    const isEnd = checkFrame(track, after, 'after') >= endsFrom(track) && !canRedo;
    if (isEnd && run.kind === 'own' && role === 'writer' && open.draftOf === undefined) {
      if (!(await open.writer?.isOutdated())) return await this.runs.extend(active, command);
      // Another tab has changed the run. The list is read again, so that the new branch's title repeats none of that tab's.
      await this.repository.refresh();
    }
    const wait = waitMs > 0 ? [checkCommand({ type: 'advanceClock', ms: waitMs }, 'waitMs')] : [];
    return await this.branch(active, after, [...wait, command], {
      ...task,
      copiesIfUndone: true,
    });
  }

  /** Undoes the newest command or edit of a user's run. Commands that came from the scenario cannot be undone. */
  async undo(active: ActiveRun): Promise<ActiveRun> {
    const { run, track } = await this.editable(active);
    const originalId = this.repository.edits.undoOf(active.open);
    if (originalId !== null) {
      const original = await this.openRun(originalId, null);
      this.repository.edits.noteUndo(original.open, active.open);
      return original;
    }
    const given = scenarioCommandCount(this.scenarios.cachedOf({ run, track }), track);
    const commandNumber = undoTarget(active.open);
    if (commandNumber < given) throw nothingTo('nothingToTakeBack', 'nothingGivenByHand');
    return await this.runs.showUpTo(active, commandNumber);
  }

  /** Redoes the command or edit that was undone last. */
  async redo(active: ActiveRun): Promise<ActiveRun> {
    const { track, fullTrack } = await this.editable(active);
    const editedId = this.repository.edits.redoOf(active.open);
    if (editedId !== null) {
      const edited = await this.openRun(editedId, null);
      this.repository.edits.endRedo(active.open.run.runId);
      return edited;
    }
    const { length } = track.commands;
    if (length === fullTrack.commands.length) {
      throw nothingTo('nothingToGiveAgain', 'nothingTakenBack');
    }
    return await this.runs.showUpTo(active, redoTarget(active.open));
  }

  /** Returns the open run if the user may undo and redo in it. Throws a Rejection unless it is a user's run that this tab writes. */
  private async editable({ open, role }: ActiveRun): Promise<OpenRun> {
    if (open.run.kind !== 'own') throw nothingTo('nothingToTakeBack', 'scenarioNeverChanges');
    if (role === 'reader') throw lockedByAnotherTab(open.run.title);
    if (await open.writer?.isOutdated()) throw changedByAnotherTab(open.run.title);
    return open;
  }

  async openFirst(): Promise<ActiveRun> {
    return await this.openScenario(this.scenarios.firstId, null);
  }

  /** Opens a what-if. The run that the question is about stays open too, so that returning to the talk needs no replay. */
  private async openWhatIf(asked: AskedWhatIf, frame: FrameIndex | null): Promise<ActiveRun> {
    const { runs } = this;
    let active = runs.find(whatIfId(asked));
    if (active === null) {
      const origin = runs.find(asked.runId) ?? (await this.openRun(asked.runId, null, true));
      const release = (): void => {
        runs.release(origin);
      };
      runs.retain(origin);
      try {
        active = runs.addUnstored(await this.whatIfRun(origin.open, asked), release);
      } catch (error) {
        release();
        throw error;
      }
    }
    const { open } = active;
    open.playhead = Math.min(frame ?? open.playhead, open.track.frameCount - 1);
    return active;
  }

  /** The stored run with this id, if it is the scenario as an earlier release stored it, with today's commands. */
  private async earlierRunOf(scenario: Scenario, runId: string): Promise<StoredRun | null> {
    const stored = (await this.repository.store?.read(runId).catch(() => null)) ?? null;
    if (stored === null) return null;
    const { head, commands } = stored;
    const { config } = scenarioOfRun(scenario, { config: head.config, commands });
    return isEqual([head.config, commands], [config, scenarioRun(scenario).commands])
      ? stored
      : null;
  }

  private async openOwnRunOf(
    scenario: Scenario,
    frameOf: (track: TrackHandle) => FrameIndex | null,
  ): Promise<ActiveRun> {
    return await this.runs.open(scenarioRunId(scenario), scenarioRun(scenario), frameOf);
  }

  /** Opens the scenario of an unusable run in that run's place, with the storage problem to show. */
  private async openInstead({ scenarioId, trouble }: UnusableRun): Promise<ActiveRun> {
    const scenario = await this.scenarios.find(scenarioId);
    const active =
      scenario === null ? await this.openFirst() : await this.openScenario(scenario.id, null);
    return withTrouble(active, trouble);
  }

  private async add({ run, track, from, playhead }: CreatedRun): Promise<ActiveRun> {
    return await this.runs.add(run, track, { playhead, from });
  }

  private branchOf(
    parent: Run,
    commandNumber: CommandNumber,
    frame: FrameIndex,
    prefix: string,
  ): Run {
    const { runId, scenarioId, modelId, config } = parent;
    const isAttempt = prefix.startsWith(taskPrefix({ isAttempt: true }));
    const title = isAttempt
      ? this.repository.titleOf({ ...parent, kind: 'scenario' })
      : this.repository.branchTitle(parent);
    return this.named(
      { title, scenarioId, modelId, config, forkedFrom: { runId, step: commandNumber, frame } },
      prefix,
    );
  }

  private named(run: NewRun, prefix = 'run-'): Run {
    let runId = prefix + this.newId();
    while (this.repository.has(runId)) runId = prefix + this.newId();
    const title = this.repository.freeTitle(run.title);
    return { ...run, runId, kind: 'own', createdSeq: this.repository.nextSeq(), title };
  }
}

function unplayable(error: unknown, runId: string): StorageTrouble {
  const reason = error instanceof Error ? error.message : String(error);
  return {
    kind: 'damaged',
    sentence: rejections().lastNotReplayed(reason),
    field: runId,
    stored: null,
    replayed: null,
    runId,
  };
}

function withTrouble(active: ActiveRun, trouble: StorageTrouble): ActiveRun {
  active.open.trouble = trouble;
  return active;
}

/** Resolves a frame number, a step label (to the step's last frame) or null (to the scenario's opening step). */
function frameIn(
  scenario: Scenario,
  track: TrackHandle,
  at: FrameIndex | string | null,
): FrameIndex {
  if (typeof at === 'number') return checkFrame(track, at, 'at');
  const label = at ?? scenario.opensAt;
  if (label === scenario.start.label) return track.lastFrameOf(0);
  const index = scenario.steps.findIndex(({ beat }) => beat?.label === label);
  // The author may have removed the opening step.
  if (index === -1 && at === null) return track.lastFrameOf(0);
  if (index === -1) throw wrongInput('at', (t) => t.unknownStep(label));
  return track.lastFrameOf(index + 1);
}
