<script lang="ts">
  import type { Snippet } from 'svelte';
  import Dialog from '#app/ui/Dialog.svelte';
  import type { Incident } from './incident.svelte';
  import LogInput from './LogInput.svelte';
  import { logs } from './logs.svelte';
  import t from '#texts/incident-page';
  import logInput from '#texts/log-input';
  import ShareDialog from './ShareDialog.svelte';
  import UsableOutput from './UsableOutput.svelte';

  interface Props {
    readonly incident: Incident;
    /** The positions of the partitions that Share offers. */
    readonly shared: readonly number[];
    /** Further buttons. */
    readonly children?: Snippet;
  }
  const { incident, shared, children }: Props = $props();

  let dialog = $state<'add' | 'share' | null>(null);
  const close = (): void => {
    dialog = null;
  };
</script>

<div class="inline">
  {#if incident.origin === 'own'}
    <button type="button" onclick={() => (dialog = 'add')}>{t().addButton}</button>
    <button type="button" onclick={logs.clear}>{logInput().clearButton}</button>
  {:else}
    <a class="button" href="#/logs">{t().ownLogsLink}</a>
  {/if}
  {@render children?.()}
  <button type="button" disabled={shared.length === 0} onclick={() => (dialog = 'share')}>
    {t().shareButton}
  </button>
</div>
{#if dialog === 'add'}
  <Dialog title={t().addButton} onclose={close}>
    <LogInput onsubmit={close} />
    <UsableOutput />
  </Dialog>
{:else if dialog === 'share'}
  <ShareDialog {incident} positions={shared} onclose={close} />
{/if}
