<script lang="ts">
  /** A text whose names, such as NOT_LEADER_OR_FOLLOWER, may break after an underscore or a dot. */
  const { text }: { text: string } = $props();
</script>

{#each text.split(/(?<=_|[a-z][.])/) as part, at (at)}
  {#if at > 0}<wbr />{/if}{part}
{/each}
