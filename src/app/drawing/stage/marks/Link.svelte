<svelte:options namespace="svg" />

<script lang="ts">
  import { boxAt, square } from '../../../ui/layout/geometry';
  import type { LinkMark } from '../layout/links';
  import { linePath } from '../layout/paths';
  import { SIGN_RADIUS } from '../layout/sizes';
  import Selectable from './Selectable.svelte';

  const { link }: { link: LinkMark } = $props();

  const SIGNS = {
    cut: { tone: 'bad', d: 'M-3.5-3.5l7 7m0-7l-7 7' },
    held: { tone: 'warn', d: 'M-2.5-4v8m5-8v8' },
    slow: { tone: 'warn', d: 'M0-5v5l4 3' },
    heartbeat: { tone: 'accent', d: 'M-6 0h2l2-4.5 4 9 2-4.5h2' },
  };
  /** An arrow in the direction that works. */
  const ONE_WAY = 'M-4.5 0h9m-4-4l4 4-4 4';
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
      <circle r={SIGN_RADIUS} fill="var(--surface)" />
      <path
        d={link.direction === undefined ? SIGNS[status].d : ONE_WAY}
        transform="rotate({link.direction ?? 0})"
        data-one-way={link.direction}
        fill="none"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </g>
  {/if}
</Selectable>
