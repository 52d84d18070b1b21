<svelte:options namespace="svg" />

<script lang="ts">
  import Icon from '../../stage/marks/Icon.svelte';
  import Selectable from '../../stage/marks/Selectable.svelte';
  import Texts from '../../stage/marks/Texts.svelte';
  import type { RowMark } from '../layout/broker-rows';

  const { row }: { row: RowMark } = $props();

  const { brokerId, box, badge, state: process } = $derived(row);
  const isDown = $derived(process === 'crashed' || process === 'stopped');
</script>

<Selectable
  selection={{ kind: 'broker', broker: brokerId }}
  description={row.description}
  testId="broker-{brokerId}"
  {box}
>
  <rect
    {...box}
    rx={Math.min(12, box.height / 5)}
    fill="var(--{isDown ? 'bg' : 'surface'})"
    stroke="var(--{process === 'crashed' ? 'bad' : isDown ? 'ink3' : 'line2'})"
    stroke-dasharray={isDown ? '6 5' : undefined}
  />
  {#if badge !== null}
    <circle
      cx={badge.x}
      cy={badge.y}
      r="19"
      fill="var(--surface)"
      stroke="var(--ink2)"
      stroke-width="2"
    />
    {#if process === 'crashed' || process === 'paused'}
      <Icon name={process === 'crashed' ? 'cross' : 'pause'} {...badge} size={1.8} />
    {:else if brokerId <= 999}
      {@const size = brokerId > 99 ? 15 : 18}
      <Texts texts={[{ text: `${brokerId}`, ...badge, size, bold: true, anchor: 'middle' }]} />
    {/if}
  {/if}
  <Texts texts={row.texts} />
</Selectable>
