<script lang="ts">
  import type { PartitionEvidence } from '../../../evidence/evidence';
  import Dialog from '../../ui/Dialog.svelte';
  import type { Incident } from './incident.svelte';
  import LogInput from './LogInput.svelte';
  import { logs } from './logs.svelte';
  import { incidentPage as t } from './messages/incident-page';
  import { logInput } from './messages/log-input';
  import ShareDialog from './ShareDialog.svelte';
  import UsableOutput from './UsableOutput.svelte';

  /** `shared` gives the partitions that Share offers. */
  const { incident, shared }: { incident: Incident; shared: () => readonly PartitionEvidence[] } =
    $props();

  let dialog = $state<'add' | 'share' | null>(null);
  const close = (): void => {
    dialog = null;
  };
</script>

<div class="actions">
  {#if incident.origin === 'own'}
    <button type="button" onclick={() => (dialog = 'add')}>{t().addButton}</button>
    <button type="button" onclick={logs.clear}>{logInput().clearButton}</button>
  {:else}
    <a href="#/logs">{t().ownLogsLink}</a>
  {/if}
  <button type="button" disabled={shared().length === 0} onclick={() => (dialog = 'share')}>
    {t().shareButton}
  </button>
</div>
{#if dialog === 'add'}
  <Dialog title={t().addButton} onclose={close}>
    <LogInput onsubmit={close} />
    <UsableOutput />
  </Dialog>
{:else if dialog === 'share'}
  <ShareDialog partitions={shared()} cluster={incident.evidence} onclose={close} />
{/if}

<style>
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  button {
    padding: 6px 14px;
    font-size: 14px;
  }
  a {
    padding: 6px;
    color: var(--accent);
    font-size: 14px;
  }
</style>
