<script lang="ts">
  import { capitalized } from '#i18n/words';

  const { name }: { name: string } = $props();
</script>

<span title={name}>{name.includes('=') ? name : capitalized(name)}</span>

<style>
  span {
    display: block;
    min-width: 0;
    overflow: hidden;
    font-weight: 700;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
