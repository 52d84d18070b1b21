<script lang="ts">
  import type { SideIndex } from '#engine/comparison/axis';
  import { capitalized } from '#i18n/words';
  import { SIDE_LETTERS } from './layout/sentence';

  const { side, name }: { side: SideIndex; name: string } = $props();
</script>

<span class="side" title={name}>
  <b>{SIDE_LETTERS[side]}</b>
  <span>{name.includes('=') ? name : capitalized(name)}</span>
</span>

<style>
  .side {
    display: flex;
    align-items: center;
    gap: 0.5em;
    min-width: 0;
    font-weight: 700;
  }
  b {
    flex: none;
    width: 1.45em;
    border-radius: 0.3em;
    background: var(--ink);
    color: var(--surface);
    line-height: 1.45;
    text-align: center;
  }
  .side span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
