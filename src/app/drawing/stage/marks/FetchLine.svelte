<svelte:options namespace="svg" />

<script lang="ts">
  import type { FetchMark } from '../layout/fetches';
  import { lengthOf, linePath } from '../layout/paths';

  /** What ties a fetch to the one who asks. It runs under the records. */
  const { fetch }: { fetch: FetchMark } = $props();

  const { line, opacity } = $derived(fetch);
  const d = $derived(linePath(line));
  const length = $derived(lengthOf(line));
</script>

<path
  {d}
  stroke-dasharray="{fetch.reach * length} {length + 1}"
  {opacity}
  fill="none"
  stroke="var(--ink)"
  stroke-width="2"
  stroke-linejoin="round"
/>
<circle cx={line[0]?.x} cy={line[0]?.y} r="4.5" {opacity} fill="var(--ink)" />
