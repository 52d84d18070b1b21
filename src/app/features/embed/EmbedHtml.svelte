<script lang="ts">
  import { embedDialog as t } from './messages/embed-dialog';
  import { copyToClipboard } from '../../ui/clipboard';

  /** The HTML that embeds a scenario, to be read and copied. */
  const { html }: { html: string } = $props();

  /** What came of copying; it is over when the text changes. */
  let outcome = $state<{ readonly html: string; readonly done: boolean } | null>(null);

  async function copy(text: string): Promise<void> {
    outcome = { html: text, done: await copyToClipboard(text) };
  }
</script>

<label>
  <span>{t().html}</span>
  <textarea readonly rows="9" spellcheck="false" value={html}></textarea>
</label>
<p>
  <button
    type="button"
    class="primary"
    onclick={() => {
      void copy(html);
    }}
  >
    {t().copy}
  </button>
  <span role="status">
    {#if outcome?.html === html}{outcome.done ? t().copied : t().copyFailed}{/if}
  </span>
</p>

<style>
  span {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  label {
    display: flex;
    flex-direction: column;
    gap: 2px;
    font-size: var(--text-xs);
  }
  textarea {
    padding: var(--space-2) 10px;
    border: 1px solid var(--ink3);
    border-radius: var(--radius-m);
    background: var(--bg);
    color: var(--ink);
    font: var(--text-xs)/1.45 var(--mono);
    resize: vertical;
    overflow-wrap: anywhere;
  }
  p {
    display: flex;
    align-items: center;
    gap: 10px;
    margin: var(--space-2) 0 0;
    font-size: var(--text-xs);
  }
</style>
