<svelte:options namespace="svg" />

<script lang="ts">
  import { boxAt, square } from '../layout/free-space';
  import { SIGN_RADIUS, type LinkMark } from '../layout/links';
  import { linePath } from '../layout/paths';
  import Selectable from './Selectable.svelte';

  const { link }: { link: LinkMark } = $props();

  const SIGNS = {
    cut: { tone: 'bad', d: 'M-4-4l8 8m0-8l-8 8' },
    held: { tone: 'warn', d: 'M-2.5-4v8m5-8v8' },
    slow: { tone: 'warn', d: 'M0-5v5l4 3' },
    heartbeat: { tone: 'accent', d: 'M-7 0h3l2-5 4 10 2-5h3' },
  };
  const { from, to, state: status } = $derived(link);
</script>

<Selectable
  selection={{ kind: 'link', from, to }}
  description={link.description}
  testId="link-{status}"
  box={boxAt(link, square(2 * SIGN_RADIUS))}
  opacity={link.opacity}
>
  {#if status === 'open'}
    <path d={linePath(link.line)} fill="none" stroke="transparent" stroke-width="16" />
  {:else}
    <g
      transform="translate({link.x} {link.y})"
      stroke="var(--{SIGNS[status].tone})"
      stroke-width="2"
    >
      {#if link.direction}<path
          d="M8-6l7 6-7 6z"
          transform="scale({link.direction} 1)"
          fill="var(--{SIGNS[status].tone})"
          stroke="none"
        />{/if}
      <circle r={SIGN_RADIUS} fill="var(--surface)" />
      <path d={SIGNS[status].d} fill="none" stroke-linecap="round" stroke-linejoin="round" />
    </g>
  {/if}
</Selectable>
