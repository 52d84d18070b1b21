<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../../ui/layout/epoch-look';
  import type { MessageText } from '../../layout/kafka/message-paths/payload';
  import type { MessagePathMark } from '../../layout/kafka/message-paths';
  import MessageSigns from './MessageSigns.svelte';

  /** Painted after all lines, so that none runs through a sign. */
  const { mark, scale: k }: { mark: MessagePathMark; scale: number } = $props();

  const bad = $derived(mark.look === 'refusal' || mark.look === 'cut' || mark.lost !== null);
</script>

{#snippet line({ x, y, anchor, text }: MessageText)}
  <text {x} {y} text-anchor={anchor} font-size={11 * k} fill="var({bad ? '--bad' : '--ink'})"
    >{text}</text
  >
{/snippet}
<g class="words">
  <MessageSigns {mark} scale={k} />
  {#each mark.cells as { box, text, epoch }, index (index)}
    {@const look = epoch === null ? null : epochLook(epoch)}
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={2.5 * k}
      fill={look === null ? 'var(--surface)' : look.fill}
      stroke={look === null ? 'var(--ink2)' : look.fill}
      stroke-width={1.1 * k}
    />
    <text
      x={box.x + box.width / 2}
      y={box.y + box.height - 2.8 * k}
      text-anchor="middle"
      font-size={11 * k}
      font-weight="700"
      class="mono"
      fill={look === null ? 'var(--ink)' : look.onFill}>{text}</text
    >
  {/each}
  {#if mark.words !== null}{@render line(mark.words)}{/if}
  {#if mark.under !== null}{@render line(mark.under)}{/if}
</g>

<style>
  .words {
    pointer-events: none;
  }
</style>
