<svelte:options namespace="svg" />

<script lang="ts">
  import type { FetchMark } from '../layout/fetches';
  import { lengthOf, linePath } from '../layout/paths';

  /** The line from a fetch back to its requester. It is drawn under the records. */
  const { fetch }: { fetch: FetchMark } = $props();

  const { line, opacity } = $derived(fetch);
  const tone = $derived(
    fetch.isRejected
      ? 'bad'
      : fetch.isConsumers
        ? 'wire'
        : fetch.state === 'waiting'
          ? 'ink3'
          : 'ink',
  );
  const d = $derived(linePath(line));
  const length = $derived(lengthOf(line));
  // Each change of the line repaints the stage, so its length changes only in steps of this size. The fetch hides the line's end.
  const STEP = 18;
  const drawn = $derived(fetch.isTied ? STEP * Math.round((fetch.reach * length) / STEP) : 0);
</script>

<path
  {d}
  stroke-dasharray="{drawn} {length + STEP}"
  {opacity}
  fill="none"
  stroke="var(--{tone})"
  stroke-width="2"
  stroke-linejoin="round"
/>
{#if !fetch.isConsumers}
  <circle cx={line[0]?.x} cy={line[0]?.y} r="4.5" {opacity} fill="var(--{tone})" />
{/if}
