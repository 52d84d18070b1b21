<svelte:options namespace="svg" />

<script lang="ts">
  import type { Condition } from '../layout/conditions';
  import Texts from './Texts.svelte';

  const { condition }: { condition: Condition } = $props();
  const LOOKS = {
    met: { tone: 'ok', fill: 'ok-bg', sign: 'M-3.5,0L-1,3L3.5,-3' },
    unmet: { tone: 'bad', fill: 'bad-bg', sign: 'M-3,-3L3,3M3,-3L-3,3' },
    open: { tone: 'ink3', fill: 'line', sign: '' },
  };
  const { x, y, box, lit, texts } = $derived(condition);
  const { tone, fill, sign } = $derived(LOOKS[condition.state]);
  const isLit = $derived(lit > 0.5);
</script>

<g
  role="img"
  aria-label={condition.description}
  opacity={condition.opacity}
  pointer-events="none"
  data-testid="condition"
>
  {#if lit > 0}
    <rect {...box} x={box.x - 3} width={box.width * lit} rx="9" fill="var(--{fill})" />
  {/if}
  <g transform="translate({x} {y})" stroke-width="1.8" stroke-linecap="round">
    <circle r="7" fill="var(--{isLit ? tone : 'card'})" stroke="var(--{tone})" />
    <path d={sign} fill="none" stroke="var(--{isLit ? 'card' : tone})" />
  </g>
  <Texts {texts} />
</g>
