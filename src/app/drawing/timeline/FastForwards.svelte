<script lang="ts">
  import type { FastForwardMark } from './layout/fast-forwards';

  const { marks, y }: { marks: readonly FastForwardMark[]; y: number } = $props();
</script>

{#each marks as { x, width, label, description }, place (place)}
  <div
    role="img"
    aria-label={description}
    data-testid="fast-forward"
    style:left="{x}px"
    style:top="{y - 7}px"
    style:width="{width}px"
  >
    <svg viewBox="0 0 12 8" aria-hidden="true"><path d="M0 0l6 4V0l6 4-6 4V4L0 8z" /></svg>
    {label}
  </div>
{/each}

<style>
  div {
    position: absolute;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    height: 14px;
    border-radius: var(--radius-s);
    background: var(--line);
    color: var(--ink);
    white-space: nowrap;
  }
  svg {
    width: 11px;
    min-width: 0;
    fill: var(--ink2);
  }
</style>
