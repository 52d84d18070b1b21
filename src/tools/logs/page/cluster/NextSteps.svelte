<script lang="ts">
  import { nextSteps } from '../../cluster/story/messages/next-steps';
  import type { Step } from '../../cluster/story/steps';
  import { getRunContext } from '../../../../app/run/context';
  import { copyToClipboard } from '../../../../app/ui/clipboard';
  import { clusterPage as t } from './messages/cluster-page';

  /** Commands to copy. The page never runs one. */
  const { steps }: { steps: readonly Step[] } = $props();
  const { notify } = getRunContext();
  const id = $props.id();

  async function copy(command: string): Promise<void> {
    notify((await copyToClipboard(command)) ? t().commandCopied : t().copyByHand);
  }
</script>

<!-- A line never breaks inside an option. -->
{#snippet words(text: string)}
  {#each text.split(/( )/) as word, at (at)}<span class:option={word.startsWith('--')}>
      {word}
    </span>{/each}
{/snippet}

<ol data-testid="next-steps">
  {#each steps as { risk, purpose, command, note }, index (index)}
    <li>
      <p id="{id}-{index}"><strong class={risk}>{nextSteps()[risk]}</strong> {purpose}</p>
      <code>{@render words(command)}</code>
      <button type="button" aria-describedby="{id}-{index}" onclick={() => void copy(command)}>
        {t().copyButton}
      </button>
      {#if note !== undefined}<p class="note">{@render words(note)}</p>{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
    margin: 0;
    padding: 0;
    font-size: var(--text-s);
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--space-1) var(--space-2);
  }
  p {
    grid-column: 1 / -1;
    margin: 0;
  }
  .note {
    color: var(--ink2);
    font-size: var(--text-xs);
    overflow-wrap: anywhere;
  }
  strong {
    margin-right: var(--space-1);
    padding: 1px 7px;
    border-radius: var(--radius-s);
    background: var(--isr);
    font-size: var(--text-xs);
    font-weight: 600;
    white-space: nowrap;
  }
  .changes {
    background: var(--warn-bg);
    color: var(--warn);
  }
  .losesData {
    background: var(--bad-bg);
    color: var(--bad);
  }
  code {
    padding: var(--space-1) 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--bg);
    font: var(--text-xs)/1.5 var(--mono);
    user-select: all;
  }
  .option {
    white-space: nowrap;
  }
</style>
