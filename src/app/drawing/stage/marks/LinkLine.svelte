<svelte:options namespace="svg" />

<script lang="ts">
  import type { LinkMark } from '../layout/links';
  import { linePath } from '../layout/paths';

  /** The path that a sign stands on. It runs under everything else. */
  const { link }: { link: LinkMark } = $props();
</script>

<path
  d={linePath(link.line)}
  opacity={link.opacity}
  fill="none"
  stroke="var(--ink3)"
  stroke-width="2"
  stroke-dasharray="1 6"
  stroke-linecap="round"
/>
