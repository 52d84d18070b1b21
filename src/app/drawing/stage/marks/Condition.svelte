<svelte:options namespace="svg" />

<script lang="ts">
  import type { Condition } from '../layout/conditions';
  import Texts from './Texts.svelte';

  const { condition }: { condition: Condition } = $props();
  const LOOKS = {
    met: { tone: 'ok', sign: 'M-3.5,0L-1,3L3.5,-3' },
    unmet: { tone: 'bad', sign: 'M-3,-3L3,3M3,-3L-3,3' },
    open: { tone: 'ink3', sign: '' },
  };
  const { x, y, box, isLit, texts } = $derived(condition);
  const { tone, sign } = $derived(LOOKS[condition.state]);
</script>

<g
  role="img"
  aria-label={condition.description}
  opacity={condition.opacity}
  pointer-events="none"
  data-testid="condition"
>
  {#if isLit}<rect {...box} x={box.x - 3} rx="9" fill="var(--{tone}-bg)" />{/if}
  <g transform="translate({x} {y})" stroke-width="1.8" stroke-linecap="round">
    <circle r="7" fill="var(--{isLit ? tone : 'surface'})" stroke="var(--{tone})" />
    <path d={sign} fill="none" stroke="var(--{isLit ? 'surface' : tone})" />
  </g>
  <Texts {texts} />
</g>
