<script lang="ts">
  import { untrack } from 'svelte';
  import { paragraph } from '#i18n/words';
  import type { DebriefReport } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import type { ShownDebrief } from '../../run/debriefing.svelte';
  import { openComparison } from '../../ui/routes/comparison-route';
  import DebriefLines from './DebriefLines.svelte';
  import t from '#texts/debrief';

  /** Takes the caption's place: an outcome at once, and then its causes and the setting that would have avoided it. */
  const { shown }: { shown: ShownDebrief } = $props();
  const { session, debriefing } = getRunContext();
  let report = $state.raw<DebriefReport | null>(null);
  let hasFailed = $state(false);
  const { headline, earlierMs, among } = $derived(report?.debrief ?? shown.debrief);
  const account = $derived(report?.account ?? null);
  const remedy = $derived(report?.remedy ?? null);
  const isBusy = $derived(report?.isDone !== true && !hasFailed);

  // Keeps the worker's replays going while the debrief is open.
  $effect(() => {
    const { query } = shown;
    // New frames come with another language, and so do the words of the debrief.
    session.generation;
    let isOpen = true;
    void untrack(async () => {
      const isAnswered = await session.attempt(async () => {
        try {
          for (let isDone = false; !isDone;) {
            const next = await session.request({ type: 'debrief', query, resumesReplays: true });
            if (!isOpen) return;
            report = next;
            ({ isDone } = next);
          }
        } catch (error) {
          // The run may have been closed while the request waited.
          if (isOpen) throw error;
        }
      });
      hasFailed = !isAnswered;
    });
    return () => (isOpen = false);
  });

  /** The run has paused by itself or a count was pressed, so the keyboard and screen readers continue here. */
  function takeFocus(node: HTMLElement): void {
    if (document.querySelector('dialog[open]') === null) node.focus({ preventScroll: true });
    // On a phone, the bar that started it is further down in the same scrolling area.
    node.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
  }
</script>

<section
  aria-label={t().region}
  aria-describedby="debrief-outcome"
  data-testid="debrief"
  tabindex="-1"
  {@attach takeFocus}
>
  <div class="story">
    {#if among !== null && among.count > 1}<p>{t().caseOf(among.number, among.count)}</p>{/if}
    <h2 id="debrief-outcome">{headline}</h2>
    <p aria-live="polite">
      {#if account?.mechanism}{account.mechanism}
      {:else if account === null && isBusy}{t().findingCauses}{/if}
    </p>
    <details>
      <summary>{t().details}</summary>
      {#if account !== null}
        <p>{paragraph(account.outcomes)}</p>
        <DebriefLines lines={account.lines} />
        {#each account.notes as note (note)}<p>{note}</p>{/each}
      {/if}
    </details>
  </div>
  <div class="next">
    <!-- A pane that scrolls must be reachable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="advice stack" role="status" tabindex={account?.recovery || remedy ? 0 : undefined}>
      {#if account?.recovery}<p><b>{account.recovery}</b></p>{/if}
      {#if remedy !== null}
        <p><b>{remedy.effect}</b> {remedy.price}</p>
      {:else if account !== null && isBusy}
        <p aria-hidden="true">{t().checking}</p>
      {/if}
    </div>
    <div class="buttons inline">
      {#if earlierMs !== null}
        <button type="button" onclick={() => void debriefing.openEarlier()}>{t().earlier}</button>
      {/if}
      <button type="button" class={{ primary: remedy === null }} onclick={debriefing.keepPlaying}>
        {t().keepPlaying}
      </button>
      {#if remedy !== null && session.run !== null}
        {const [run, { changes, label }] = $derived([session.run, remedy])}
        <button
          type="button"
          class="primary"
          onclick={() => {
            openComparison(run, changes);
          }}
        >
          {t().compareWith(label)}
        </button>
      {/if}
    </div>
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template: 100% / minmax(0, 1fr) min(30%, 400px);
    gap: 0 var(--space-5);
    padding: 0 var(--space-5);
    background: var(--page);
    border-top: 1px solid var(--line);
  }
  .story {
    padding-block: var(--space-2) var(--space-1);
    overflow: auto;
  }
  h2 {
    margin: 0 0 2px;
    font-size: var(--heading-s);
    line-height: 1.3;
    scroll-margin-top: 24px;
  }
  .next {
    display: grid;
    grid-template: minmax(0, 1fr) auto / 100%;
    gap: var(--space-1);
    padding-block: var(--space-2);
  }
  .advice {
    overflow: auto;
    outline-offset: -2px;
  }
  p {
    color: var(--ink2);
    font-size: var(--text-m);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  summary {
    width: fit-content;
    color: var(--accent);
  }
  b {
    color: var(--ink);
  }
  .buttons {
    justify-content: flex-end;
  }
  .buttons button {
    overflow-wrap: anywhere;
  }
  @media (width < 1024px) {
    section {
      grid-template: auto auto / 100%;
      align-content: start;
      padding: 0 var(--space-3);
    }
    h2 {
      font-size: var(--text-l);
    }
    .buttons button {
      flex: 1 1 auto;
    }
  }
</style>
