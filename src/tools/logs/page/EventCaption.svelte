<script lang="ts">
  import type { ExplainedEvent } from '../explain/explanation';
  import { paragraph } from '../../../i18n/words';
  import type { Player } from '../../../app/run/player.svelte';
  import { incidentPage as t } from './messages/incident-page';
  import LegendButton from '../../../app/ui/LegendButton.svelte';

  const { event, player }: { event: ExplainedEvent; player: Player } = $props();
</script>

<div class="caption" data-testid="caption">
  <div class="text" aria-live={player.playing ? 'off' : 'polite'} aria-atomic="true">
    <h2>{event.headline}</h2>
    <p>{paragraph(event.details)}</p>
  </div>
  <div class="buttons">
    <LegendButton of={{ modelId: 'kafka', hasCluster: false }} />
    {#if player.lastFrame > 0}
      <button
        type="button"
        aria-disabled={player.index === 0}
        onclick={() => {
          player.step(-1);
        }}
      >
        <span aria-hidden="true">‹</span>
        {t().backButton}
      </button>
      <button
        type="button"
        class:primary={player.index < player.lastFrame}
        aria-disabled={player.index === player.lastFrame}
        onclick={() => {
          player.step(1);
        }}
      >
        {t().nextButton} <span aria-hidden="true">›</span>
      </button>
    {/if}
  </div>
</div>

<style>
  .caption {
    flex: none;
    display: flex;
    align-items: end;
    gap: 6px 20px;
    min-height: 124px;
    padding: var(--space-2) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .text {
    flex: 1;
    align-self: center;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 0;
    font-size: var(--heading-s);
    font-weight: 600;
    line-height: 1.3;
  }
  p {
    margin: 3px 0 0;
    color: var(--ink2);
    font-size: var(--text-m);
    line-height: 1.35;
  }
  .buttons {
    display: flex;
    gap: var(--space-2);
    --legend-font-size: var(--text-m);
    padding-bottom: 10px;
  }
  button {
    flex: 1 1 auto;
    min-height: 42px;
    padding-inline: var(--space-4);
    font-size: var(--text-m);
    white-space: nowrap;
  }
  [aria-disabled='true'] {
    border-style: dashed;
    color: var(--ink2);
    cursor: default;
  }
  /* The buttons come first, so that they stay in place while the text changes its length. */
  @media (width < 1024px) {
    .caption {
      flex-direction: column-reverse;
      align-items: stretch;
      padding: var(--space-2) 14px;
    }
    .text {
      align-self: stretch;
    }
    h2 {
      font-size: var(--text-l);
    }
    .buttons {
      padding: 0;
    }
    button {
      min-height: 44px;
    }
  }
</style>
