import { createContext } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import type { UiContext } from '../ui/context';
import type { Report } from '../ui/dialogs.svelte';
import type { ToastAction } from '../ui/toast.svelte';
import { Commands } from './commands.svelte';
import { Controls } from './controls.svelte';
import { Debriefing } from './debriefing.svelte';
import { Discovery } from './discovery.svelte';
import { Narrative } from './narrative.svelte';
import { Prompts } from './prompts.svelte';
import { RunCaption } from './run-caption.svelte';
import { RunPlayer } from './run-player.svelte';
import { Predictions } from './predictions.svelte';
import { RunActions } from './run-actions';
import { Selector } from './selector.svelte';
import { Session } from './session.svelte';
import type { Simulator } from './simulator';
import { StoryPlayer } from './story-player.svelte';
import { DiagramSetting } from './diagram-setting.svelte';

/** The folded parts of the inspector's tabs. */
export type FoldId = 'broker-log' | 'events' | 'next' | 'invariants' | 'jmx' | 'client';

/** The state of one run on screen. Components read the nearest one, so two subtrees can show two runs. */
export interface RunContext {
  /** The connection to the worker, with which a component can start a second session. */
  readonly simulator: Simulator;
  readonly session: Session;
  readonly player: RunPlayer;
  readonly commands: Commands;
  readonly controls: Controls;
  readonly debriefing: Debriefing;
  readonly selector: Selector;
  readonly story: StoryPlayer;
  readonly narrative: Narrative;
  readonly caption: RunCaption;
  readonly predictions: Predictions;
  readonly prompts: Prompts;
  readonly discovery: Discovery;
  readonly diagram: DiagramSetting;
  readonly runs: RunActions;
  /** The folded parts that are open. They stay open while another tab is shown. */
  readonly openFolds: SvelteSet<FoldId>;
  /** Shows a toast, and clears any error about earlier input, which is out of date by then. */
  readonly notify: (text: string, action?: ToastAction | null) => void;
  /** Shows a result in a dialog, and clears any error about earlier input. */
  readonly report: (report: Report) => void;
  readonly clearInputFailure: () => void;
}

export const [getRunContext, setRunContext] = createContext<RunContext>();

export interface RunOptions {
  readonly simulator: Simulator;
  readonly ui: UiContext;
  readonly reducedMotion: () => boolean;
  /** Whether prediction questions can be answered here. If so, playback stops at them and their answers stay hidden. */
  readonly asksQuestions: () => boolean;
  /** Whether a Try it's chart shows only the values that its slider has visited. By default it shows all of them. */
  readonly discovers?: () => boolean;
  /** Called when the user selects something on the stage or in the space-time diagram. */
  readonly onselect?: () => void;
  /** Called when the user opens another run. */
  readonly onopen?: () => void;
}

export function createRunContext(options: RunOptions): RunContext {
  const { simulator, ui, reducedMotion, asksQuestions, onselect, onopen } = options;
  const session = new Session(simulator);
  const predictions = new Predictions(session, asksQuestions);
  const prompts: Prompts = new Prompts(session, () => player, predictions);
  const discovery = new Discovery(session, () => options.discovers?.() ?? false);
  session.onframe = () => {
    prompts.onFrameChanged();
    discovery.visit();
  };
  const caption: RunCaption = new RunCaption(
    session,
    () => player,
    () => selector,
    { predictions, discovery },
  );
  const story: StoryPlayer = new StoryPlayer(
    session,
    () => player,
    (text) => {
      notify(text);
    },
  );
  const { onplay, ontakeover } = caption;
  const player = new RunPlayer(session, {
    reducedMotion,
    asks: asksQuestions,
    onplay,
    ontakeover,
    prompts,
    story,
    turn: (direction) => prompts.turn(direction),
    submit: prompts.submitMarks,
  });
  const debriefing = new Debriefing(session, player);
  const narrative = new Narrative(session);
  const clearInputFailure = (): void => {
    const kind = session.failure?.kind;
    if (kind === 'input' || kind === 'limit' || kind === 'cancelled') session.failure = null;
  };
  const notify: RunContext['notify'] = (text, action) => {
    clearInputFailure();
    ui.toast.show(text, action);
  };
  const commands = new Commands(session, player, debriefing, ui, notify);
  const controls = new Controls(session, commands);
  const selector = new Selector(session, player, { commands, controls }, onselect);
  return {
    simulator,
    session,
    player,
    story,
    narrative,
    caption,
    debriefing,
    commands,
    controls,
    selector,
    predictions,
    prompts,
    discovery,
    diagram: new DiagramSetting(session),
    runs: new RunActions(session, player, ui, onopen),
    openFolds: new SvelteSet(),
    notify,
    report(report) {
      clearInputFailure();
      ui.dialogs.open({ kind: 'report', ...report });
    },
    clearInputFailure,
  };
}
