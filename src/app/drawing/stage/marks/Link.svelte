<svelte:options namespace="svg" />

<script lang="ts">
  import { grow } from '../../../ui/layout/geometry';
  import type { LinkMark } from '../layout/links';
  import Icon from './Icon.svelte';
  import Selectable from './Selectable.svelte';

  const { link }: { link: LinkMark } = $props();

  const COLORS = { open: 'line2', cut: 'bad', held: 'warn', slow: 'warn' };

  const { from, to, state: status, arrow, middle } = $derived(link);
  const color = $derived(`var(--${COLORS[status]})`);
</script>

<Selectable
  selection={{ kind: 'link', from, to }}
  description={link.description}
  testId="link-{status}"
  box={grow({ ...middle, width: 0, height: 0 }, 10)}
  tabindex={link.key === 'consumer' ? -1 : 0}
>
  <path d={arrow.line} fill="none" stroke="transparent" stroke-width="22" />
  <path d={arrow.line} fill="none" stroke={color} stroke-width="2" stroke-dasharray="5 4" />
  {#if status !== 'open'}
    {#each link.oneWay ? link.ends.slice(0, 1) : link.ends as { x, y }, index (index)}
      <circle cx={x} cy={y} r="4" fill={color} />
    {/each}
    {#if link.oneWay}<path d={arrow.head} fill={color} />{/if}
    <circle
      cx={middle.x}
      cy={middle.y}
      r="10"
      fill="var(--surface)"
      stroke={color}
      stroke-width="1.5"
    />
    {#if status === 'slow'}
      <path d="M{middle.x} {middle.y - 6}v6l4 3" fill="none" stroke={color} stroke-width="2" />
    {:else}
      <Icon name={status === 'cut' ? 'cross' : 'pause'} {...middle} size={0.8} />
    {/if}
  {/if}
</Selectable>
