<svelte:options namespace="svg" />

<script lang="ts">
  import Texts from '../../stage/marks/Texts.svelte';
  import type { KeyTag } from '../layout/key-tags';

  const { tag }: { tag: KeyTag } = $props();
  const { box, text, arrow } = $derived(tag);

  const KEY = 'M0 0a3 3 0 1 0-6 0a3 3 0 1 0 6 0h8v4M5 0v3';
</script>

<g pointer-events="none" aria-hidden="true" data-testid="key-tag">
  <g fill="none" stroke="var(--ink2)" stroke-width="1.5">
    <rect {...box} rx={box.height / 2} fill="var(--stage)" stroke-width="1" />
    <path d={KEY} transform="translate({box.x + 11} {text.y})" />
    <path d={arrow} />
  </g>
  <Texts texts={[text]} />
</g>
