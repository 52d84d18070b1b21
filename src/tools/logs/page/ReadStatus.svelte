<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import ReloadButton from '#app/ui/ReloadButton.svelte';
  import common from '#texts/common';
  import { loadFailed, logs } from './logs.svelte';
  import t from '#texts/log-input';
  import ReadCounts from './ReadCounts.svelte';

  /** The progress of reading, or why the last input led nowhere. */
  const { progress, problem, unrecognised } = $derived(logs);

  function reveal(node: HTMLElement): void {
    node.scrollIntoView({ block: 'nearest' });
  }
</script>

{#if progress !== null}
  {const { bytesRead, totalBytes, name } = $derived(progress)}
  <div class="bar card" data-testid="reading" {@attach reveal}>
    <span role="status">{t().reading}</span>
    <progress
      aria-label={t().reading}
      value={totalBytes === 0 ? undefined : bytesRead / totalBytes}
    ></progress>
    <span class="name">{name}</span>
    <button type="button" onclick={logs.cancel}>{t().cancelButton}</button>
  </div>
{:else if problem !== null || unrecognised !== null}
  <div class="bar callout" {@attach reveal}>
    <div role="alert">
      {problem?.() ??
        (unrecognised?.damaged[0] === undefined ? t().nothingRecognised : t().onlyDamaged)}
      {#if problem === loadFailed}<ReloadButton />{/if}
      {#if problem === null && unrecognised !== null}<ReadCounts evidence={unrecognised} />{/if}
    </div>
    <button type="button" aria-label={common().close} onclick={logs.dismiss}><X /></button>
  </div>
{/if}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: var(--space-3);
  }
  [role='alert'],
  .name {
    flex: 1;
    min-width: 0;
  }
  .name {
    overflow: hidden;
    color: var(--ink2);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  progress {
    flex: 0 1 260px;
    min-width: 0;
    accent-color: var(--accent);
  }
</style>
