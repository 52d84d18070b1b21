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
    font-size: 14px;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: 4px 8px;
  }
  p {
    grid-column: 1 / -1;
    margin: 0;
  }
  .note {
    color: var(--ink2);
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  strong {
    margin-right: 4px;
    padding: 1px 7px;
    border-radius: 5px;
    background: var(--isr);
    font-size: 13px;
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
    padding: 4px 10px;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--bg);
    font: 13px/1.5 var(--mono);
    user-select: all;
  }
  .option {
    white-space: nowrap;
  }
</style>
