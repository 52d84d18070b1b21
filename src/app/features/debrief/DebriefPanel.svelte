<script lang="ts">
  import { untrack } from 'svelte';
  import { paragraph } from '../../../i18n/words';
  import { targets } from '../../../models/common/messages/targets';
  import type { Remedy } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import type { ShownDebrief } from '../../run/debriefing.svelte';
  import { openComparison } from '../../ui/routes/comparison-route';
  import { causeText, outcomeText, remedyText } from './debrief-text';
  import { debrief as t } from './messages/debrief';

  /** Takes the caption's place: an outcome, its causes, and the setting that would have avoided it. */
  const { shown }: { shown: ShownDebrief } = $props();
  const { session, player, debriefing } = getRunContext();
  const { outcome, causes, earlier, frame } = $derived(shown.debrief);
  const headline = $derived.by(() => {
    const [text, { partition }] = [outcomeText(shown.debrief), shown];
    if (partition === null) return text;
    // No harm is a result for the whole cluster.
    return outcome.count === null
      ? paragraph([text, t().stepsOf(partition)])
      : targets().about(partition, text);
  });
  const harm = $derived(outcome.count === 'acknowledged' ? null : outcome.count);
  /** Undefined until the replays are done. */
  let remedy = $state.raw<Remedy | null>();

  function findRemedy(): () => void {
    const [count, from] = [harm, causes[0]?.frame ?? frame];
    const { partition } = shown;
    let isOpen = true;
    void untrack(async () => {
      await session.attempt(async () => {
        try {
          if (count !== null)
            ({ remedy } = await session.request({ type: 'remedy', count, from, partition }));
        } catch (error) {
          // The run may have been closed while the request waited.
          if (isOpen) throw error;
        }
      });
      remedy ??= null;
    });
    return () => (isOpen = false);
  }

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
  {@attach findRemedy}
  {@attach takeFocus}
>
  <div class="story">
    <h2 id="debrief-outcome">
      {headline}
    </h2>
    <ol aria-label={t().causesName}>
      {#each causes as cause, index (index)}
        <li>
          <button
            type="button"
            aria-current={session.index === cause.frame}
            onclick={() => {
              player.seek(cause.frame);
            }}
          >
            <span aria-hidden="true">{index + 1}</span>{causeText(cause)}
          </button>
        </li>
      {/each}
    </ol>
  </div>
  <div class="next">
    <p role="status" class:found={remedy?.isLessSafe === false}>
      {#if harm !== null && remedy === undefined}
        <span aria-hidden="true">{t().checking}</span>
      {:else if harm !== null && remedy}
        {paragraph([
          remedyText(remedy, harm),
          ...(remedy.isLessSafe ? [t().lessSafe] : []),
          ...(remedy.isLessAvailable ? [t().lessAvailable] : []),
        ])}
      {/if}
    </p>
    <div class="buttons">
      {#if earlier !== null && outcome.count !== null}
        {@const { count } = outcome}
        <button type="button" onclick={() => void debriefing.openCount(count, earlier)}>
          {t().earlier}
        </button>
      {/if}
      <button type="button" class:primary={!remedy} onclick={debriefing.keepPlaying}>
        {t().keepPlaying}
      </button>
      {#if remedy && session.run !== null}
        {@const [run, { changes, label }] = [session.run, remedy]}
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
    grid-template: 100% / minmax(0, 1fr) auto;
    gap: 0 20px;
    padding: 0 24px;
    background: var(--surface);
    border-top: 1px solid var(--line);
    outline: none;
  }
  .story {
    display: grid;
    align-content: safe center;
    padding-block: 4px;
    overflow: auto;
  }
  h2 {
    margin: 0 0 3px;
    font-size: 20px;
    font-weight: 600;
    line-height: 1.3;
    text-wrap: balance;
    scroll-margin-top: 24px;
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li button {
    display: flex;
    gap: 8px;
    min-height: 26px;
    padding: 2px 6px 2px 2px;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: 16px;
    line-height: 22px;
    text-align: left;
    outline-offset: -2px;
  }
  li button:hover {
    text-decoration: underline;
  }
  li [aria-current='true'] {
    background: var(--isr);
  }
  li span {
    display: inline-block;
    flex: none;
    width: 22px;
    height: 22px;
    border-radius: 50%;
    background: var(--ink);
    color: var(--surface);
    font-size: 13px;
    font-weight: 700;
    text-align: center;
  }
  .next {
    display: grid;
    align-content: end;
    justify-items: end;
    gap: 8px;
    padding-bottom: 18px;
  }
  p {
    max-width: 440px;
    margin: 0;
    color: var(--ink2);
    font-size: 16px;
    text-align: right;
  }
  .found {
    color: var(--ok);
    font-weight: 600;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .buttons button {
    min-height: 42px;
    padding-inline: 16px;
    font-size: 15px;
    overflow-wrap: anywhere;
  }
  @media (width < 1024px) {
    section {
      grid-template: auto auto / 100%;
      align-content: start;
      padding: 6px 14px 0;
    }
    h2 {
      font-size: 17px;
    }
    li button,
    p {
      font-size: 15px;
      text-align: left;
    }
    .next {
      justify-items: stretch;
      padding-bottom: 10px;
    }
    .buttons button {
      flex: 1 1 auto;
      min-height: 44px;
    }
  }
</style>
