import { FileError } from '#files/file-error';
import { isServedLessonId } from '#input/served-lesson';
import { TRY_LABEL, tryLabelAt } from '#input/try-position';
import type { RunInfo, ScenarioSummary, StepInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import type { RunContext } from '../../run/context';
import { scenarioOf } from '../../run/scenario-of';
import { RejectedRequest } from '../../run/simulator';
import type { ContentRoute } from '../../ui/routes/content-route';
import { readRoute, scenarioHash, withDisplay } from '../../ui/routes/route';
import { savedFiles, type SavedFile } from './poll-file';
import { sameStep } from './same-step';

/** What the lesson needs of the shell. */
export interface Shell {
  readonly router: { content: ContentRoute | null; redirect: ((hash: string) => string) | null };
  /** Resolves when the page has opened its first URL. */
  readonly started: Promise<void>;
  readonly firstHash: string;
}

/** Keeps the newest version of the served lesson file in the worker, and shows it in place of any older one. */
export class ServedLesson {
  /** Why the file as it was last saved cannot be opened. */
  error = $state<string | null>(null);
  /** What is wrong with the version that opened, and then the notice of what it leaves out. */
  problems = $state.raw<readonly string[]>([]);
  newest = $state.raw<ScenarioSummary | null>(null);
  /** The steps of the versions that this page has shown, because the browser's history still names their frames. */
  private readonly stepsOf = new Map<string, readonly StepInfo[]>();
  private updates = Promise.resolve();
  private readonly isOutdated: boolean = $derived.by(() => {
    const { run } = this.context.session;
    return run !== null && isVersion(run) && run.scenarioId !== this.newest?.id;
  });

  constructor(
    private readonly context: RunContext,
    private readonly shell: Shell,
  ) {}

  /** Follows the file until the signal aborts. */
  async follow(signal: AbortSignal): Promise<void> {
    const { router, started, firstHash } = this.shell;
    router.redirect = this.redirect;
    await started;
    const { session } = this.context;
    const { route } = readRoute(firstHash);
    // Another tab may have removed the version that the URL names.
    const named = route.kind === 'scenario' ? route.scenarioId : null;
    const isLost = isServedLessonId(named) && named !== session.run?.scenarioId;
    if (isLost) session.failure = null;
    const { departures } = session;
    const { content } = router;
    let mustOpen = firstHash === '' || (isLost && !this.isOutdated);
    for await (const file of savedFiles(signal)) {
      await this.inTurn(async () => {
        await this.add(file);
        if (!mustOpen || this.newest === null) return;
        mustOpen = false;
        if (departures !== session.departures || content !== router.content) return;
        const request = { type: 'openScenario', scenarioId: this.newest.id, at: 0 } as const;
        await session.open(request, { onshown: () => (router.content = null) });
      });
    }
  }

  /** Replaces an old version with the newest. Run this in an effect. */
  readonly showNewest = (): void => {
    // The user can also return to an old version, such as from a branch.
    this.isOutdated;
    if (this.newest !== null) void this.inTurn(() => this.replace());
  };

  /** Remembers the steps of the version on screen. Run this in an effect. */
  readonly noteSteps = (): void => {
    const { run } = this.context.session;
    if (run === null || run.kind === 'tryIt' || !isVersion(run)) return;
    this.stepsOf.set(
      run.scenarioId ?? '',
      run.steps.filter(({ automatic }) => automatic === undefined),
    );
  };

  private inTurn(update: () => Promise<void>): Promise<void> {
    return (this.updates = this.updates.then(update));
  }

  private async add(file: SavedFile): Promise<void> {
    const { session } = this.context;
    const { name } = file;
    try {
      const { id, problems, notice } = await session.request({
        type: 'addLesson',
        text: file.text(),
        name,
        keep: false,
        isServed: true,
      });
      await session.refreshCatalogue();
      this.newest = scenarioOf(session.catalogue, id);
      this.error = null;
      this.problems = notice === null ? problems : [...problems, notice];
    } catch (error) {
      if (error instanceof FileError) this.error = error.sentence(name);
      else if (error instanceof RejectedRequest)
        this.error = error.failure.sentence ?? error.failure.reason;
      else throw error;
      this.problems = [];
    }
  }

  private async replace(): Promise<void> {
    const { session } = this.context;
    // A run that the user has just asked for must not be replaced by the lesson that they are leaving.
    await session.settled();
    const { newest } = this;
    const { run } = session;
    if (newest === null) return;
    if (run !== null && this.isOutdated) await this.reopen(run, newest);
    const kept = [newest.id, session.run?.scenarioId ?? ''];
    await session.attempt(async () => {
      await session.request({ type: 'removeServedLessons', kept });
    });
    await session.refreshCatalogue();
  }

  private async reopen(run: RunInfo, newest: ScenarioSummary): Promise<void> {
    const { session, player, prompts } = this.context;
    const { partition } = session;
    const staysInTryIt =
      run.kind === 'tryIt' && newest.steps.some(({ label }) => label === TRY_LABEL);
    const at = staysInTryIt
      ? tryLabelAt(run.tryIt, null)
      : this.stepIn(newest, run.scenarioId ?? '', run.kind !== 'tryIt' ? session.index : Infinity);
    player.stop();
    const onshown = (): void => {
      if (prompts.current === 'question') prompts.turn(-1);
    };
    await session.open({ type: 'openScenario', scenarioId: newest.id, at }, { onshown });
    if (partition !== null) await session.openPartition(partition);
  }

  private stepIn(newest: ScenarioSummary, oldId: string, frame: number): string | null {
    const labels = newest.steps.map(({ label }) => label).filter((label) => label !== TRY_LABEL);
    return sameStep(this.stepsOf.get(oldId) ?? [], frame, labels);
  }

  /** Leads Back, and any other link to an earlier version, to the same step of the newest. */
  private readonly redirect = (hash: string): string => {
    const { newest } = this;
    const { route, view, partition } = readRoute(hash);
    if (newest === null || route.kind !== 'scenario') return hash;
    const { scenarioId, at } = route;
    if (!isServedLessonId(scenarioId) || scenarioId === newest.id) return hash;
    const step = typeof at === 'number' ? this.stepIn(newest, scenarioId, at) : at;
    const place = scenarioHash({ modelId: newest.modelId, scenarioId: newest.id, at: step });
    return withDisplay(place, { view, partition });
  };
}

/** Whether a run shows a version of the file. A branch is the user's, and a what-if is replaced once it has ended. */
function isVersion(run: RunInfo): boolean {
  return isServedLessonId(run.scenarioId) && !isOwn(run);
}
