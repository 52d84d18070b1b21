<script lang="ts">
  import { caption as t } from './messages/caption';

  /** The MiniKafka calls of a step, and what the chapter's program prints after them. */
  const { calls, printed }: { calls: readonly string[]; printed: string | null } = $props();
</script>

<p data-testid="step-code">
  <span>{t().callLead} <code lang="en">{calls.join('; ')}</code></span>
  {#if printed !== null}<span>{t().printedLead} <samp lang="en">{printed}</samp></span>{/if}
</p>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 16px;
    margin: 2px 0 0;
    color: var(--ink2);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  code,
  samp {
    padding: 1px 5px;
    border-radius: 4px;
    background: var(--isr);
    color: var(--ink);
    font: 13px var(--mono);
  }
</style>
