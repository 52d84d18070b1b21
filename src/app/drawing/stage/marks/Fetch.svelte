<svelte:options namespace="svg" />

<script lang="ts">
  import { boxAt } from '../../../ui/layout/geometry';
  import type { FetchMark } from '../layout/fetches';
  import Batch from './Batch.svelte';
  import Selectable from './Selectable.svelte';
  import Texts from './Texts.svelte';
  import Verdict from './Verdict.svelte';

  const { fetch, tabindex = -1 }: { fetch: FetchMark; tabindex?: 0 | -1 } = $props();

  const {
    width,
    height,
    batch,
    texts,
    tone,
    state: status,
    selection,
    description,
    highWatermark,
  } = $derived(fetch);
  const box = $derived(boxAt({ x: 0, y: 0 }, { width, height }));
</script>

<g transform="translate({fetch.x} {fetch.y})" opacity={fetch.opacity} data-state={status}>
  <Selectable {selection} {description} testId="fetch" {box} {tabindex}>
    <path
      d="M{box.x + 1.5} {box.y + 3}V{height / 2 - 7}q0 6 6 6H{width / 2 - 7.5}q6 0 6-6V{box.y + 3}"
      fill="var(--card)"
      stroke="var(--{tone})"
      stroke-width={height > 24 && status !== 'waiting' ? 2.6 : 2.2}
      stroke-dasharray={status === 'lost' ? '2 5' : undefined}
      stroke-linecap="round"
    />
    <Texts {texts} />
    {#if fetch.isRejected}
      <Verdict tone="bad" transform="translate({box.x} {box.y}) scale(0.7)" />
    {/if}
    {#if highWatermark !== null}
      <path
        d="M-10 {box.y}h20v16h-8.5V{height / 2 - 4}h-3V{box.y + 16}h-8.5z"
        fill="var(--ink)"
        data-testid="carried-watermark"
      />
      <text y={box.y + 13} font-size="14" font-weight="700" text-anchor="middle" fill="var(--card)">
        {highWatermark > 99 ? '' : highWatermark}
      </text>
    {/if}
    {#if batch !== null}
      <g transform="translate(0 -2)"><Batch {batch} /></g>
    {/if}
  </Selectable>
</g>
