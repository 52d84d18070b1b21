<script lang="ts">
  import { copyToClipboard } from '#app/ui/clipboard';
  import { getUiContext } from '#app/ui/context';
  import LinkWarning from '#app/ui/LinkWarning.svelte';
  import { pageLink } from '#app/ui/page-link';
  import t from '#texts/homework';

  /** `hash` is null until a task has been chosen. */
  const { label, hash }: { label: string; hash: string | null } = $props();
  const { toast } = getUiContext();
  const url = $derived(hash === null ? '' : pageLink(hash));

  async function copy(): Promise<void> {
    toast.show((await copyToClipboard(url)) ? t().copied : t().notCopied);
  }
</script>

<LinkWarning />
<label class="field">
  {label}
  <input
    readonly
    disabled={hash === null}
    value={url}
    onfocus={({ currentTarget }) => {
      currentTarget.select();
    }}
  />
</label>
<p class="inline">
  <button type="button" disabled={hash === null} class="primary" onclick={() => void copy()}>
    {t().copy}
  </button><span class={{ unneeded: hash !== null }}>{t().chooseTasks}</span>
</p>

<style>
  /* It keeps its room, so that the checkboxes below do not move. */
  .unneeded {
    visibility: hidden;
  }
</style>
