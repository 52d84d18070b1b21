<script lang="ts">
  import { ended, paragraph } from '#i18n/words';
  import type { Outcome } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { sandboxBar as t } from './messages/sandbox-bar';

  /** What the last command did, or else a hint. It takes two lines, and can be expanded if it needs more. */
  const { hint }: { hint: string } = $props();
  const { session, player, commands } = getRunContext();

  let overflows = $state(false);
  let expanded = $state(false);

  const outcome = $derived(
    !player.isLive && session.run !== null && session.run.steps > 0 && commands.continues
      ? commands.outcome(session.lastFrame)
      : null,
  );

  /** The changed numbers come first, because the caption has the sentence too. */
  function textOf({ sentence, changes }: Outcome): string {
    return changes.length === 0 ? sentence : paragraph([ended(changes.join(' · ')), sentence]);
  }

  function watchOverflow(line: HTMLElement): () => void {
    const measure = (): void => {
      overflows = line.scrollHeight > 2.5 * parseFloat(getComputedStyle(line).lineHeight);
    };
    const size = new ResizeObserver(measure);
    const text = new MutationObserver(() => {
      expanded = false;
      measure();
    });
    size.observe(line);
    text.observe(line, { childList: true, subtree: true, characterData: true });
    return () => {
      size.disconnect();
      text.disconnect();
    };
  }
</script>

<div class="outcome">
  <p class="fine" class:expanded data-testid="said" aria-live="polite" {@attach watchOverflow}>
    {#if outcome === null}
      {hint}
    {:else}
      {#await outcome then result}
        <b>{t().lastCommand}</b>
        {#if result.error !== null}<code class="error">{result.error}</code>{/if}
        {textOf(result)}
      {:catch}
        {hint}
      {/await}
    {/if}
  </p>
  {#if overflows}
    <button
      type="button"
      class="text-button"
      aria-expanded={expanded}
      onclick={() => {
        expanded = !expanded;
      }}
    >
      {expanded ? t().showLess : t().showAll}
    </button>
  {/if}
</div>

<style>
  .outcome {
    display: flex;
    flex: 1 1 280px;
    align-items: center;
    gap: var(--space-1);
    min-width: 0;
    min-height: 34px;
  }
  p {
    flex: 1;
    line-height: 17px;
  }
  p:not(.expanded) {
    max-height: 34px;
    overflow: hidden;
  }
  code {
    line-height: 1;
  }
  button {
    flex: none;
  }
</style>
