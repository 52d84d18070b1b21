<svelte:options namespace="svg" />

<script lang="ts">
  import { SIGN } from '../../layout/kafka/message-paths/routes';
  import type { MessagePathMark } from '../../layout/kafka/message-paths';

  /** Slips of metadata, the gap of a cut link, the bars of what is held, the cross where one was lost. */
  const {
    mark,
    scale: k,
  }: { mark: Pick<MessagePathMark, 'look' | 'slips' | 'gap' | 'bars' | 'lost'>; scale: number } =
    $props();

  const slips = $derived(mark.slips);
  const cross = $derived(mark.look === 'cut' ? mark.gap : mark.lost);
</script>

{#if slips !== null}
  {#each [0, 3] as shift (shift)}
    <rect
      x={slips.x + shift * k}
      y={slips.y + shift * k}
      width={10 * k}
      height={7 * k}
      rx={1.5 * k}
      fill="var(--surface)"
      stroke="var(--ink2)"
      stroke-width={1.2 * k}
    />
  {/each}
{/if}
{#if cross !== null}
  <rect
    x={cross.x - SIGN * k}
    y={cross.y - SIGN * k}
    width={2 * SIGN * k}
    height={2 * SIGN * k}
    rx={2 * k}
    fill="var(--bg)"
  />
  <path
    d="M{cross.x - 3.5 * k},{cross.y - 3.5 * k}l{7 * k},{7 * k}m0,{-7 * k}l{-7 * k},{7 * k}"
    stroke="var(--bad)"
    stroke-width={1.8 * k}
  />
{/if}
{#if mark.bars !== null}
  <rect
    x={mark.bars.x - SIGN * k}
    y={mark.bars.y - SIGN * k}
    width={2 * SIGN * k}
    height={2 * SIGN * k}
    rx={2.5 * k}
    fill="var(--surface)"
    stroke="var(--ink2)"
    stroke-width={1 * k}
  />
  <path
    d="M{mark.bars.x - 1.7 * k},{mark.bars.y - 3 * k}v{6 * k}m{3.4 * k},0v{-6 * k}"
    stroke="var(--ink)"
    stroke-width={1.7 * k}
  />
{/if}
