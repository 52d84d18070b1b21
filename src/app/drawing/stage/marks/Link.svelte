<svelte:options namespace="svg" />

<script lang="ts">
  import { grow } from '../../../ui/layout/geometry';
  import { SIGN_RADIUS, type LinkMark } from '../layout/links';
  import Icon from './Icon.svelte';
  import Selectable from './Selectable.svelte';
  import { linePath } from '../layout/paths';

  const { link }: { link: LinkMark } = $props();

  const COLORS = { open: 'line2', cut: 'bad', held: 'warn', slow: 'warn' };

  const { from, to, state: status, arrow, sign, end, receded } = $derived(link);
  const color = $derived(`var(--${COLORS[status]})`);
</script>

<Selectable
  selection={{ kind: 'link', from, to }}
  description={link.description}
  testId="link-{status}"
  box={grow({ ...sign, width: 0, height: 0 }, SIGN_RADIUS)}
  tabindex={link.key === 'consumer' ? -1 : 0}
>
  <path d={arrow.line} fill="none" stroke="transparent" stroke-width="16" />
  <path
    d={arrow.line}
    fill="none"
    stroke={color}
    stroke-width={receded && status !== 'open' ? 1 : 2}
    stroke-dasharray="5 4"
  />
  {#if link.oneWay}
    <path d={arrow.head} fill={color} />
  {:else if status !== 'open'}
    <circle cx={end.x} cy={end.y} r="4" fill={color} />
  {/if}
  {#if status !== 'open'}
    <circle
      cx={sign.x}
      cy={sign.y}
      r={SIGN_RADIUS}
      fill="var(--surface)"
      stroke={color}
      stroke-width="1.5"
    />
    {#if status === 'slow'}
      <path
        d={linePath([{ x: sign.x, y: sign.y - 5 }, sign, { x: sign.x + 4, y: sign.y + 3 }])}
        fill="none"
        stroke={color}
        stroke-width="2"
      />
    {:else}
      <Icon name={status === 'cut' ? 'cross' : 'pause'} {...sign} size={0.75} />
    {/if}
  {/if}
</Selectable>
