<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { on } from 'svelte/events';
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import { ONE_MINUTE } from '#content/one-minute';
  import { RunTimeline, Stage } from '../../drawing';
  import { captionText, withUnitsJoined } from '../../drawing/layout';
  import { createRunContext, getRunContext, setRunContext } from '../../run/context';
  import { performPlayerKey } from '../../run/player-keys';
  import { getUiContext } from '../../ui/context';
  import { actionOf, pressOf } from '../../ui/keys';
  import { pageLanguage } from '../../ui/language.svelte';
  import { observeSize } from '../../ui/observe-size';
  import t from '#texts/home';

  /** Plays a run of its own, so that the place where the visitor left off stays as it is. */
  const { session, player, caption } = setRunContext(
    createRunContext({
      simulator: getRunContext().simulator,
      ui: getUiContext(),
      reducedMotion: () => prefersReducedMotion.current,
      asksQuestions: () => false,
    }),
  );
  const { run, moment } = $derived(session);

  const PHONE_WIDTH = 600;
  let size = $state.raw({ width: 0, height: 0 });
  const sideways = new MediaQuery('(height < 560px) and (orientation: landscape)');
  const phone = $derived(size.width < PHONE_WIDTH && !sideways.current);

  $effect(() => {
    const language = pageLanguage.current;
    void untrack(async () => {
      const { wanted } = session;
      player.pause();
      await session.setWorkerLanguage(language);
      if (isDestroyed) return;
      const onshown = (): void => {
        player.seek(wanted);
      };
      await session.open(
        { type: 'previewScenario', scenarioId: ONE_MINUTE.scenarioId },
        { onshown },
      );
    });
  });

  let isDestroyed = false;
  onDestroy(() => {
    isDestroyed = true;
    player.stop();
    void session.close();
  });

  function keydown(event: KeyboardEvent): void {
    const action = actionOf(pressOf(event));
    if (action !== null && performPlayerKey(player, action)) event.preventDefault();
  }
</script>

<div
  class={['player', { sideways: sideways.current }]}
  aria-busy={run === null || session.isBusy}
  {@attach (node) => on(node, 'keydown', keydown)}
>
  <div class="stage" {@attach observeSize(({ width, height }) => (size = { width, height }))}>
    {#if session.failure !== null}
      <p role="alert">{session.failure.reason}</p>
    {:else if moment !== null && size.width > 0}
      <Stage {moment} {...size} isStepping={!player.playing && !player.isPaused} />
    {/if}
  </div>
  <p
    class="caption"
    aria-live={player.dragging ? 'off' : 'polite'}
    data-testid="one-minute-caption"
  >
    {withUnitsJoined(caption.step === null ? captionText(caption.text).headline : caption.text)}
    {#if run !== null && session.restsAt === 0}<span>{t().oneMinuteHint}</span>{/if}
  </p>
  <RunTimeline thin={phone} />
</div>

<style>
  .player {
    display: grid;
    grid-template: minmax(0, 1fr) auto auto / minmax(0, 1fr);
    background: var(--page);
  }
  .stage {
    background: var(--stage);
    contain: strict;
  }
  .caption {
    align-content: center;
    height: 60px;
    padding: 0 var(--space-5);
    border-top: 1px solid var(--line);
    font-size: var(--heading-s);
    font-weight: 600;
    line-height: 1.25;
    overflow-y: auto;
    contain: strict;
  }
  span {
    color: var(--ink2);
    font-weight: 400;
  }
  @media (width < 1024px) {
    .caption {
      height: 68px;
      padding: 0 var(--space-3);
      font-size: var(--text-l);
    }
  }
  /* In a low window, the stage stands beside the rest. */
  .sideways {
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) max(270px, 42%);
  }
  .sideways .stage {
    grid-row: 1 / 3;
  }

  .sideways .caption {
    height: auto;
    border: 0;
    font-size: var(--text-s);
  }
</style>
