<script lang="ts">
  import { copyToClipboard } from '../../../../app/ui/clipboard';
  import { getUiContext } from '../../../../app/ui/context';
  import { homework as t } from './messages/homework';

  const { label, hash }: { label: string; hash: string } = $props();
  const { toast } = getUiContext();
  const url = $derived(new URL(hash, location.href).href);

  async function copy(): Promise<void> {
    toast.show((await copyToClipboard(url)) ? t().copied : t().notCopied);
  }
</script>

<label class="field">
  {label}
  <input
    readonly
    value={url}
    onfocus={({ currentTarget }) => {
      currentTarget.select();
    }}
  />
</label>
<p><button type="button" class="primary" onclick={() => void copy()}>{t().copy}</button></p>
