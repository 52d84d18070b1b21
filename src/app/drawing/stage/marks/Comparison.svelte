<svelte:options namespace="svg" />

<script lang="ts">
  import type { ComparisonMark } from '../layout/checks';
  import Texts from './Texts.svelte';

  const { comparison }: { comparison: ComparisonMark } = $props();
</script>

<g
  role="img"
  aria-label={comparison.description}
  opacity={comparison.opacity}
  data-testid="compared-values"
>
  <title>{comparison.description}</title>
  <rect
    {...comparison.box}
    rx={Math.min(14, comparison.box.height / 4)}
    fill="var(--card)"
    stroke="var(--{comparison.tone})"
    stroke-width={comparison.isQuiet ? 1 : 2}
  />
  <Texts texts={comparison.texts} />
</g>
