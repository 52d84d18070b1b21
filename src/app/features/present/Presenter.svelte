<script lang="ts">
  import { present as t } from './messages/present';
  import { onMount } from 'svelte';
  import { isSlide } from '../../../lessons/playlist';
  import { startSimulator } from '../../run/worker-client';
  import { pageLanguage } from '../../ui/language.svelte';
  import { clockText } from './faults';
  import type { PresentAction } from './keys';
  import { Lookahead } from './lookahead';
  import { plannedTimes } from './agenda';
  import { keepAwake, toggleFullscreen } from './screen';
  import { SmallScreen } from './small-screen.svelte';
  import type { Stop } from './stops';
  import { Presentation } from './presentation.svelte';
  import PresenterControls from './PresenterControls.svelte';
  import PresenterFaults from './PresenterFaults.svelte';
  import PresenterList from './PresenterList.svelte';
  import PresenterNext from './PresenterNext.svelte';
  import PresenterNow from './PresenterNow.svelte';
  import PresenterPane from './PresenterPane.svelte';
  import PresenterQuestion from './PresenterQuestion.svelte';
  import PresenterTime from './PresenterTime.svelte';
  import ProgressBar from './ProgressBar.svelte';
  import PresentationKeys from './PresentationKeys.svelte';
  import type { WindowProps } from './window-props';
  import { getRunContext } from '../../run/context';
  import { getUiContext } from '../../ui/context';

  /** The window that only the speaker sees. */
  const { mode }: Pick<WindowProps, 'mode'> = $props();
  const context = getRunContext();
  const ui = getUiContext();
  const { session } = context;
  const { theme } = ui;
  const { run } = $derived(session);
  // svelte-ignore state_referenced_locally
  const presentation = new Presentation(context, ui, 'presenter', mode.takePlaylist());
  const { navigation } = presentation;
  let pointing = $state(false);
  /** One column that scrolls. */
  const small = new SmallScreen();

  const at = $derived(navigation.at);
  const plan = $derived(plannedTimes(navigation.beats, presentation.targetMinutes));
  const times = $derived(plan.map(clockText));
  const until = $derived(plan[at + 1] ?? presentation.targetMinutes * 60_000);
  const questions = $derived(run?.questions ?? []);
  const question = $derived(navigation.coming);
  /** The next step has a question, but belongs to a scenario that is not open yet. */
  const asksElsewhere = $derived(
    navigation.nextStep?.frame === null && navigation.beats[at + 1]?.isAsked === true,
  );
  const ahead = new Lookahead(() => startSimulator(false));
  const foreseen = $derived.by(() => {
    const item = asksElsewhere ? navigation.playlist?.items[at + 1] : undefined;
    return item === undefined || isSlide(item)
      ? null
      : ahead.questionBefore(item, pageLanguage.current);
  });

  onMount(() => {
    const letSleep = keepAwake();
    return () => {
      presentation.end();
      letSleep();
      small.end();
    };
  });

  function nameOf(stop: Stop | null): string {
    if (presentation.branched && stop === null) return t().backToStep;
    if (stop === null) {
      const { nextStep } = navigation;
      if (nextStep === null) return t().theEnd;
      const step = `${at + 2} ${nextStep.name}`;
      return asksElsewhere ? t().questionBeforeNamedStep(step) : step;
    }
    if (stop.asks !== null) return t().askQuestion(questions.indexOf(stop.asks) + 1);
    const number = navigation.askedFor === null ? at + 2 : navigation.askedFor + 1;
    const step = `${number} ${stop.beat?.name ?? t().answer}`;
    return navigation.question === null ? step : t().revealStep(step);
  }

  function act(action: PresentAction): void {
    if (action.do === 'full') toggleFullscreen();
    else presentation.act(action);
  }

  function setPointing(on: boolean): void {
    pointing = on;
    if (!on) presentation.point(null);
  }
</script>

{#snippet noQuestion(why: string)}
  <PresenterPane label={t().question}>
    {#snippet head()}{t().questions}{/snippet}
    <p class="body">{why}</p>
  </PresenterPane>
{/snippet}

<!-- Only the audience view has an exit button. This window closes like any other. -->
<PresentationKeys {presentation} keeps={['p']} onact={act} onlaser={setPointing} />

<main
  class:small={small.current}
  data-theme={theme.current === 'system' ? 'dark' : theme.current}
  data-testid="presenter"
>
  <header class="top">
    <div>
      <h1 data-testid="beat-number">{t().stepPosition(at + 1, navigation.beats.length)}</h1>
      <small>{run?.scenarioNumber ?? ''} · {run?.title ?? ''}</small>
    </div>
    <div class="progress">
      <ProgressBar
        beats={navigation.beats}
        {at}
        askedFor={navigation.askedFor}
        {times}
        showsAnswers
        most={small.current ? 3 : 9}
        onjump={presentation.jump}
      />
    </div>
    <PresenterTime {presentation} {until} />
  </header>
  <div class="panes">
    <div class="column">
      <PresenterNow {presentation} {pointing} />
      <div class="said" class:listed={navigation.playlist !== null}>
        <PresenterPane label={t().notes}>
          {#snippet head()}{t().notes}{/snippet}
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <p
            class="body notes"
            role="group"
            aria-label={t().stepNotesName}
            tabindex="0"
            data-testid="notes"
          >
            {presentation.spoken}
          </p>
        </PresenterPane>
        {#if navigation.playlist !== null}
          <PresenterList {navigation} {times} onjump={presentation.jump} />
        {/if}
      </div>
    </div>
    <div class="column right">
      <PresenterNext {navigation} />
      {#if question !== null}
        <PresenterQuestion
          {question}
          number={questions.indexOf(question) + 1}
          total={questions.length}
          state={navigation.question !== null
            ? t().questionOnScreen
            : navigation.hasSeen(question)
              ? t().questionShown
              : t().questionNotShown}
        />
      {:else}
        {#await foreseen}
          {@render noQuestion(t().questionElsewhere)}
        {:then coming}
          {#if coming === null}
            {@render noQuestion(t().noQuestion)}
          {:else}
            {@const { question: asked, number, total } = coming}
            <PresenterQuestion question={asked} {number} {total} state={t().inTheNextScenario} />
          {/if}
        {:catch}
          {@render noQuestion(t().questionElsewhere)}
        {/await}
      {/if}
    </div>
  </div>
  <footer>
    <PresenterControls
      back={presentation.branched ? t().backToStep : t().previousStop}
      next={nameOf(navigation.next)}
      black={presentation.black}
      zoomed={presentation.zoom !== null}
      {pointing}
      onact={act}
      onlaser={setPointing}
    />
    <PresenterFaults {presentation} />
  </footer>
</main>

<style>
  main {
    --u: min(100vw / 1280, 100vh / 720);
    flex: 1;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 0;
    background: var(--bg);
    color: var(--ink);
  }
  .top,
  footer {
    display: grid;
    gap: 16px;
    align-items: center;
    padding: 8px 16px;
    background: var(--surface);
  }
  .top {
    grid-template-columns: minmax(150px, 190px) minmax(0, 1fr) auto;
    border-bottom: 1px solid var(--line);
  }
  footer {
    grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
    border-top: 1px solid var(--line);
  }
  h1 {
    margin: 0;
    font-size: 24px;
    line-height: 1.15;
  }
  small {
    color: var(--ink2);
    font-size: 13px;
  }
  .progress {
    --u: max(0.6px, min(100vw / 1280, 100vh / 720) * 0.6);
    overflow: hidden;
  }
  .panes {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 8fr) minmax(0, 5fr);
    gap: 12px;
    padding: 12px 16px;
    min-height: 0;
  }
  .column {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 12px;
    min-height: 0;
  }
  .right {
    grid-template-rows: minmax(0, 2fr) minmax(0, 3fr);
  }
  .said {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 12px;
    min-height: 0;
  }
  .notes {
    white-space: pre-line;
  }
  .said.listed {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  }
  .small {
    display: block;
    overflow-y: auto;
    --screen-most: none;
    --button-columns: repeat(auto-fit, minmax(92px, 1fr));
  }
  .small .top {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  .small .progress {
    grid-area: 2 / 1 / auto / -1;
  }
  .small .panes,
  .small .column,
  .small .said {
    display: flex;
    flex-direction: column;
  }
  .small footer {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
