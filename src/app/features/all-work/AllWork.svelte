<script lang="ts">
  import { ACCEPTED_FILES, getFileOpener } from '../../ui/file-opener';
  import t from '#texts/all-work';
  import SaveAllWork from './SaveAllWork.svelte';

  /** Says that a browser may delete work, and offers the file that keeps it. */
  const openFiles = getFileOpener();
  let picker = $state<HTMLInputElement>();
</script>

<section class="card stack" aria-labelledby="all-work" data-testid="all-work">
  <h2 id="all-work">{t().heading}</h2>
  <p class="muted">{t().workIsLocal}</p>
  <p class="inline">
    <SaveAllWork />
    <button type="button" onclick={() => picker?.click()}>{t().open}</button>
  </p>
  <input
    type="file"
    hidden
    accept={ACCEPTED_FILES}
    data-testid="work-picker"
    bind:this={picker}
    onchange={({ currentTarget }) => {
      openFiles([...(currentTarget.files ?? [])]);
      currentTarget.value = '';
    }}
  />
</section>
