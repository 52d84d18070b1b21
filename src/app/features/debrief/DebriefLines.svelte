<script lang="ts">
  import type { DebriefLine } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { debrief as t } from './messages/debrief';

  /** The steps from the causes to the outcome. Each leads to its moment. */
  const { lines }: { lines: readonly DebriefLine[] } = $props();
  const { session, player } = getRunContext();
</script>

<ol aria-label={t().stepsName}>
  {#each lines as { frame, atMs, cause, share, text }, index (index)}
    <li>
      <button
        type="button"
        aria-current={session.index === frame}
        onclick={() => {
          player.seek(frame);
        }}
      >
        <span class="time">{(atMs / 1_000).toFixed(1)} s</span>
        <span>
          {#if cause !== null}<span class="tag">{t().cause}</span> <b>{cause}</b>{/if}
          {#if share !== null}<i>{share}</i>{/if}
          {text}
        </span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  button {
    display: flex;
    gap: 10px;
    width: 100%;
    min-height: 24px;
    padding: 2px 6px 2px 0;
    border: 0;
    background: none;
    font-size: var(--text-m);
    font-weight: 400;
    line-height: 20px;
    text-align: left;
    outline-offset: -2px;
  }
  button:hover,
  [aria-current='true'] {
    background: var(--isr);
  }
  .time {
    flex: none;
    min-width: 54px;
    color: var(--accent);
    font-variant-numeric: tabular-nums;
    text-align: right;
    text-decoration: underline;
    white-space: nowrap;
  }
  .tag {
    padding: 1px 6px;
    border-radius: var(--radius-s);
    background: var(--ink);
    color: var(--surface);
    font-size: var(--text-xs);
    font-weight: 600;
  }
  b {
    font-weight: 600;
  }
  i {
    color: var(--ink2);
    font-style: normal;
  }
</style>
