<script lang="ts">
  import nextSteps from '#texts/next-steps';
  import type { Step } from '../../cluster/story/steps';
  import { getRunContext } from '#app/run/context';
  import { copyToClipboard } from '#app/ui/clipboard';
  import t from '#texts/cluster-page';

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
  {#each text.split(/( )/) as word, at (at)}
    <span class={{ flag: word.startsWith('--') }}>
      {word}
    </span>
  {/each}
{/snippet}

<ol class="stack" data-testid="next-steps">
  {#each steps as { risk, purpose, command, note }, index (index)}
    <li>
      <p id="{id}-{index}"><strong class="badge {risk}">{nextSteps()[risk]}</strong> {purpose}</p>
      <pre>{@render words(command)}</pre>
      <button type="button" aria-describedby="{id}-{index}" onclick={() => void copy(command)}>
        {t().copyButton}
      </button>
      {#if note !== undefined}<p class="fine">{@render words(note)}</p>{/if}
    </li>
  {/each}
</ol>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--space-1) var(--space-2);
  }
  p {
    grid-column: 1 / -1;
  }
  .changes {
    background: var(--warn-bg);
    color: var(--warn);
  }
  .losesData {
    background: var(--bad-bg);
    color: var(--bad);
  }
  pre {
    user-select: all;
  }
  .flag {
    white-space: nowrap;
  }
</style>
