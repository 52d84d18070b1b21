import { isolateHistory, redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import { Annotation, EditorState, type TransactionSpec } from '@codemirror/state';
import { EditorView, type ViewUpdate } from '@codemirror/view';
import { range } from 'es-toolkit';
import { isWait, type Command } from '#sim/core/command';
import { fileNameOf } from '#base/i18n/file-name';
import { series } from '#base/i18n/words';
import { isServedLessonId } from '#base/input/served-lesson';
import { TRY_LABEL } from '#base/input/try-position';
import t from '#texts/editor';
import type { Added, LoadedLesson, Offer, OfferKind, Place } from '#worker/protocol/lessons';
import { isOwn } from '#worker/protocol/run-kind';
import type { RunContext } from '../../run/context';
import { saveFile } from '../../run/run-files';
import { downloadLesson } from './download';
import { Draft } from './draft.svelte';
import { editing } from './editing.svelte';
import { cursorLine, lineKinds } from './text/line-kinds';
import { setMistakes } from './text/mistakes';
import { textState } from './text/state';
import { belowBlock } from './text/typing';

/** The cluster notices a fault only after a timeout. */
const LONG_WAIT = /^wait until (election|isrShrink)$/m;

/** That wait, and the short one after it. */
const WAIT_LINES = 2;

/** Marks a move of the cursor that follows the playhead, which must not move the playhead in turn. */
const followsPlayhead = Annotation.define<true>();

/** The editor that was open last. It keeps its undo history while the user presents the lesson or visits Learn. */
let latest: LessonEditor | null = null;

/** The editors whose newest text the worker has rejected, by lesson. Only they have that text. */
const failedEditors = new Map<string, LessonEditor>();

/** Keeps a document's text and the stage in step: the stage shows the cursor's line, and the cursor follows the playhead. */
export class LessonEditor {
  readonly draft: Draft;
  /** A served file is changed in its author's own program. */
  readonly isReadOnly: boolean;
  state: EditorState;
  /** What the stage or a button wrote last, for a screen reader. */
  news = $state('');
  /** The line of a fault that the stage has just written, if a long wait for its consequence follows. */
  faultLine = $state<number | null>(null);
  private view: EditorView | null = null;
  /** Those of the last text without errors. */
  private places: readonly Place[];
  /** What has been typed since an addition was asked for; null while none is under way. */
  private typedAhead: string | null = null;
  /** Whether another tab has deleted the lesson. The next key or button stores it again. */
  private isDeleted = false;
  private additions: Promise<unknown> = Promise.resolve();

  readonly line: number = $derived.by(() => cursorLine(this.state));
  readonly canUndo: boolean = $derived.by(() => undoDepth(this.state) > 0);
  readonly canRedo: boolean = $derived.by(() => redoDepth(this.state) > 0);

  constructor(
    private readonly context: RunContext,
    { text, vocabulary, ...saved }: LoadedLesson,
  ) {
    const listener = EditorView.updateListener.of((update) => {
      this.hear(update);
    });
    this.isReadOnly = isServedLessonId(saved.id);
    const extensions = [listener, EditorState.readOnly.of(this.isReadOnly)];
    const effects = setMistakes.of(saved.mistakes);
    this.state = $state.raw(textState(text, vocabulary, extensions).update({ effects }).state);
    this.places = saved.places ?? [];
    this.draft = new Draft(
      context.session,
      saved,
      () => this.state.doc.toString(),
      (hasCopied) => this.showSaved(hasCopied),
    );
  }

  /** Null if the lesson cannot be loaded; the session then shows why. */
  static async open(context: RunContext, id: string): Promise<LessonEditor | null> {
    const { session } = context;
    await latest?.draft.save();
    const unsaved = failedEditors.get(id);
    if (unsaved?.context === context) return (latest = unsaved);
    const isLoaded = await session.attempt(async () => {
      const loaded = await session.request({ type: 'loadLesson', id });
      if (
        latest?.context !== context ||
        latest.draft.saved.id !== id ||
        latest.draft.saved.checksum !== loaded.checksum
      )
        latest = new LessonEditor(context, loaded);
    });
    if (!isLoaded) editing.close();
    return isLoaded ? latest : null;
  }

  /** Where there is work to do: on a mistake, or in a new lesson's empty step. With null, the cursor starts at the playhead. */
  get startLine(): number | null {
    const isNew = this.places.every(({ at }) => Number(at) <= 1) && !this.canUndo;
    const { mistakes } = this.draft.saved;
    const first = mistakes.find(({ isError }) => isError) ?? mistakes[0];
    return first?.line ?? (isNew && !this.isReadOnly ? Infinity : null);
  }

  /** Shows the text in an element. Only in a shadow root does CodeMirror add its styles in a way that the CSP allows. */
  readonly attach = (host: HTMLElement): (() => void) => {
    const { commands, session } = this.context;
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    const view = new EditorView({ state: this.state, root, parent: root });
    this.view = view;
    editing.editor = this;
    const { startLine } = this;
    if (startLine !== null) this.goTo(startLine, { annotations: followsPlayhead.of(true) });
    if (!this.isReadOnly) {
      commands.insert = this.addCommand;
      view.focus();
    }
    return () => {
      view.destroy();
      this.view = null;
      if (editing.editor === this) editing.editor = null;
      if (commands.insert === this.addCommand) commands.insert = null;
      // My lessons and presentations read the lesson's title and steps from the catalogue.
      void this.draft.save().then(() => {
        if (this.draft.hasFailed) failedEditors.set(this.draft.saved.id, this);
        else failedEditors.delete(this.draft.saved.id);
        return session.refreshCatalogue();
      });
    };
  };

  /** Takes over what another tab has saved, as a change that can be undone. */
  readonly catchUp = async (): Promise<void> => {
    const { draft, state } = this;
    const { session } = this.context;
    if (this.isReadOnly || draft.status !== 'saved') return;
    const loaded = await session
      .request({ type: 'loadLesson', id: draft.saved.id })
      .catch(() => null);
    this.isDeleted = loaded === null;
    if (loaded === null || loaded.checksum === draft.saved.checksum) return;
    if (state.doc !== this.state.doc || !draft.isCurrent) return;
    draft.saved = loaded;
    this.view?.dispatch({
      changes: { from: 0, to: state.doc.length, insert: loaded.text },
      selection: { anchor: Math.min(state.selection.main.head, loaded.text.length) },
      annotations: isolateHistory.of('full'),
    });
  };

  readonly undo = (): void => {
    if (this.view !== null) undo(this.view);
  };

  readonly redo = (): void => {
    if (this.view !== null) redo(this.view);
  };

  goTo(line: number, ...more: readonly TransactionSpec[]): void {
    const { doc } = this.state;
    const anchor = doc.line(Math.min(line, doc.lines)).to;
    this.view?.dispatch({ selection: { anchor }, scrollIntoView: true }, ...more);
  }

  focus(): void {
    this.view?.focus();
  }

  showLine(line: number): void {
    this.goTo(line);
    this.focus();
    // After a dialog, Chromium puts the caret at the start of the text. CodeMirror corrects that only if its cursor has moved.
    const caret = this.view?.domAtPos(this.state.selection.main.head);
    if (caret !== undefined) getSelection()?.collapse(caret.node, caret.offset);
  }

  async settle() {
    const { draft } = this;
    await this.save();
    const { id: lessonId, mistakes } = draft.saved;
    if (draft.hasFailed)
      return { reason: t().notStoredAdvice, mistake: { lessonId, line: this.line } };
    // The worker does not keep the text of a served file that is JSON.
    const error = this.isReadOnly ? mistakes.find(({ isError }) => isError) : undefined;
    return error ? { reason: error.sentence, mistake: { lessonId, line: error.line } } : null;
  }

  /** Saves the text as a file. JSON can hold only a text that plays. */
  async download(format: 'markdown' | 'json'): Promise<void> {
    const { session, notify } = this.context;
    await this.save();
    const { hasFailed, saved } = this.draft;
    const asJson = format === 'json' && !hasFailed && saved.places !== null;
    if (format === 'json' && !asJson) notify(t().jsonNeedsCorrectText);
    if (hasFailed) saveFile(fileNameOf(session.run?.title ?? '', 'md'), this.state.doc.toString());
    else await downloadLesson(session, saved.id, asJson ? 'exportLesson' : 'exportMarkdown');
  }

  private async save(): Promise<void> {
    if (this.isDeleted) this.draft.changed();
    this.isDeleted = false;
    await this.draft.save();
  }

  /** Moves the cursor to the command that plays at a frame, unless its own line shows that command. */
  follow(frame: number): void {
    const isCurrent = this.draft.isCurrent && this.draft.saved.places !== null;
    if (!isCurrent || this.context.session.run?.kind !== 'scenario') return;
    const place =
      frame === 0
        ? this.places[0]
        : this.places.find(({ at, isCommand }) => isCommand && Number(at) >= frame);
    if (place !== undefined && place.at !== this.shown)
      this.goTo(place.line, { annotations: followsPlayhead.of(true) });
  }

  /** What a button can add at the cursor. If there is nothing, a message says why. */
  async offers(kind: OfferKind): Promise<readonly Offer[]> {
    const { session, notify } = this.context;
    let offers: readonly Offer[] = [];
    await this.save();
    await session.busyWith(async () => {
      const at = session.run?.kind === 'scenario' ? session.index : Infinity;
      const { id } = this.draft.saved;
      const found = await session.request({ type: 'lessonOffers', id, line: this.line, kind, at });
      ({ offers } = found);
      if (offers.length === 0) notify(found.reason);
    });
    return offers;
  }

  /** Adds a text, and selects its placeholder. `definition` is added at the end of the document. */
  async add(
    added: Added & Pick<Offer, 'name' | 'placeholder'>,
    definition?: string,
  ): Promise<void> {
    await this.write(() => added, { placeholder: added.placeholder, definition });
    this.news = t().wrote(added.name);
    this.focus();
  }

  /** Gives the wait after a fault a step of its own, so that the author can act before the cluster has noticed the fault. */
  readonly splitBeforeWait = async (): Promise<void> => {
    const { faultLine, state } = this;
    if (faultLine === null) return;
    this.goTo(faultLine);
    const [from, last] = [state.doc.line(faultLine).to, faultLine + WAIT_LINES];
    // The wait must stay before any commands that follow it.
    if (state.field(lineKinds)[last]?.is !== 'end') return;
    const { to } = state.doc.line(last);
    const name = t().reactionStep;
    this.view?.dispatch({ changes: { from, to }, annotations: isolateHistory.of('full') });
    const text = `## ${name}\n\n\`\`\`run${state.sliceDoc(from, to)}\n\`\`\``;
    await this.add({ name, into: 'next', text });
    this.goTo(faultLine);
    this.view?.dispatch(belowBlock(this.state));
  };

  /** A typed character belongs in the text wherever the focus is, and after an addition that is still being placed. True if the key is used up. */
  take(key: string): boolean {
    if (this.typedAhead !== null) this.typedAhead += key === 'Enter' ? '\n' : key;
    else if (key !== 'Enter' && key !== ' ') this.focus();
    return this.typedAhead !== null;
  }

  private readonly addCommand = async (command: Command, waitedMs: number): Promise<void> => {
    if (this.shown === 'try') this.context.notify(t().notInTryIt);
    else {
      const { session } = this.context;
      const isShown = this.draft.isCurrent && session.run?.runId === this.draft.saved.runId;
      const playhead = isShown ? { playhead: { frame: session.index, waitedMs } } : {};
      // On the stage, the letters of a caption would be shortcuts. A touch screen would show its keyboard instead.
      if (matchMedia('(hover: hover)').matches) this.focus();
      const text = await this.write(() => ({ command, at: Number(this.shown), ...playhead }));
      const { state, line } = this;
      const waits = LONG_WAIT.test(text) && !isWait(command);
      const waitLine = range(1, line + 1).findLast((each) =>
        LONG_WAIT.test(state.doc.line(each).text),
      );
      this.faultLine = waits && waitLine !== undefined ? waitLine - 1 : null;
      this.news = t().wrote(series(text.split('\n').filter((line) => /^[^`]/.test(line))));
    }
  };

  /** What the stage shows for the cursor's line. */
  private get shown(): Place['at'] {
    return this.places.findLast(({ line }) => line <= this.line)?.at ?? 0;
  }

  /** Additions wait for each other, because each is placed in the stored text. Resolves with what it wrote. */
  private write(
    added: () => Added,
    {
      placeholder,
      definition,
    }: Partial<Record<'placeholder' | 'definition', string | undefined>> = {},
  ): Promise<string> {
    const { session } = this.context;
    this.typedAhead ??= '';
    const written = this.additions.then(async () => {
      let text = '';
      await session.busyWith(async () => {
        // The user may type while the worker looks for the place.
        for (let doc = null; doc !== this.state.doc;) {
          await this.save();
          if (this.draft.hasFailed) return;
          ({ doc } = this.state);
          const { id } = this.draft.saved;
          const found = await session.request({
            type: 'lessonInsertion',
            id,
            line: this.line,
            added: added(),
          });
          if (doc !== this.state.doc) continue;
          ({ text } = found);
          const from = found.line === 0 ? 0 : doc.line(found.line).to;
          const start = placeholder === undefined ? -1 : text.indexOf(placeholder);
          const ending =
            definition === undefined ? [] : { from: doc.length, insert: `\n${definition}\n` };
          const insertion: TransactionSpec = {
            changes: [{ from, insert: text }, ending],
            selection:
              start < 0
                ? { anchor: from + found.cursor }
                : { anchor: from + start, head: from + start + (placeholder?.length ?? 0) },
            annotations: isolateHistory.of('full'),
            scrollIntoView: true,
          };
          const below = start < 0 ? belowBlock(this.state.update(insertion).state) : {};
          this.view?.dispatch(insertion, { ...below, sequential: true });
          break;
        }
      });
      const typed = this.typedAhead ?? '';
      this.typedAhead = null;
      if (typed !== '')
        this.view?.dispatch(this.state.replaceSelection(typed), { scrollIntoView: true });
      await this.draft.save();
      return text;
    });
    this.additions = written.catch(() => undefined);
    return written;
  }

  private hear({ state, docChanged, transactions }: ViewUpdate): void {
    const { shown } = this;
    this.state = state;
    const isFollowing = transactions.some((each) => each.annotation(followsPlayhead));
    if (docChanged) this.faultLine = null;
    if (docChanged) this.draft.changed();
    else if (!isFollowing && this.draft.isCurrent && this.shown !== shown) void this.show();
  }

  private async showSaved(hasCopied: boolean): Promise<void> {
    const { places, mistakes } = this.draft.saved;
    const effects = setMistakes.of(mistakes);
    if (this.view === null) this.state = this.state.update({ effects }).state;
    else this.view.dispatch({ effects });
    this.places = places ?? this.places;
    if (hasCopied) this.context.notify(t().changedInAnotherTab);
    if (places !== null) await this.show({ isChanged: true });
  }

  /** Puts the cursor's line on the stage, unless the user has left the lesson. */
  private async show({ isChanged = false } = {}): Promise<void> {
    const { session, player } = this.context;
    const { run } = session;
    const { id: scenarioId, runId } = this.draft.saved;
    const { shown } = this;
    if (run === null || isOwn(run) || run.scenarioId !== scenarioId) return;
    if (shown !== 'try' && run.runId === runId) player.seek(shown);
    else if (shown !== 'try' || run.kind !== 'tryIt' || isChanged) {
      player.stop();
      await session.open({
        type: 'openScenario',
        scenarioId,
        at: shown === 'try' ? TRY_LABEL : shown,
      });
    }
  }
}
