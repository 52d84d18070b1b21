<script lang="ts">
  import { panels as t } from '../ui/messages/panels';
  import type { Failure, StorageInfo } from '../../worker/protocol';
  import { fieldName } from '../features/configuration/field-names';

  const {
    failure,
    storage,
    rescued,
    reader,
    offer,
    onupdate,
    onclose,
    onsave,
    onexport,
  }: {
    failure: Failure | null;
    storage: StorageInfo | null;
    /** Text of a run that can be saved after the worker broke. */
    rescued: string | null;
    reader: boolean;
    /** A newer version of the page waits, or is in use in another tab. */
    offer: 'none' | 'ready' | 'elsewhere';
    onupdate: () => void;
    onclose: () => void;
    onsave: (text: string) => void;
    onexport: (runId: string | null) => void;
  } = $props();
  const sentence = (reason: string): string => (/[.!?]$/.test(reason) ? reason : `${reason}.`);
  const trouble = $derived(storage?.trouble ?? null);
</script>

{#if failure !== null}
  <div class="banner bad" role="alert" data-testid="failure">
    <p>
      {#if failure.field !== null}
        {@const words = fieldName(failure.field)}
        <code>{failure.field}</code>{words === null ? ': ' : ` (${words}): `}
      {/if}{sentence(failure.reason)}
      {failure.advice}
    </p>
    {#if rescued !== null}
      <button
        type="button"
        onclick={() => {
          onsave(rescued);
        }}>{t().saveTheRunAs}</button
      >
    {/if}
    <button type="button" aria-label={t().closeThisMessage} onclick={onclose}>×</button>
  </div>
{/if}
{#if trouble !== null}
  <div class="banner" role="status" data-testid="storage">
    <p>
      {trouble.sentence}
    </p>
    <button
      type="button"
      onclick={() => {
        onexport(trouble.runId);
      }}>{t().saveTheRunAs}</button
    >
  </div>
{/if}
{#if offer !== 'none'}
  <div class="banner" role="status" data-testid="update">
    <p>
      {t().yourRunsAndYour(offer === 'ready' ? t().aNewerVersionOf : t().anotherTabUsesA)}
    </p>
    <button type="button" onclick={onupdate}>{offer === 'ready' ? t().useItNow : t().reload}</button
    >
  </div>
{/if}
{#if reader}
  <div class="banner" role="status" data-testid="reader">
    <p>
      {t().thisRunIsOpen}
    </p>
  </div>
{/if}

<style>
  .banner {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 6px 16px;
    background: var(--isr);
    border-bottom: 1px solid var(--line2);
    font-size: 13px;
  }
  .bad {
    background: var(--bad-bg);
    border-bottom-color: var(--bad);
  }
  p {
    margin: 0;
    flex: 1;
    overflow-wrap: anywhere;
  }
  code {
    font: 12px var(--mono);
  }
</style>
