<svelte:options namespace="svg" />

<script lang="ts">
  import Head from '../../stage/marks/Head.svelte';
  import Selectable from '../../stage/marks/Selectable.svelte';
  import Texts from '../../stage/marks/Texts.svelte';
  import type { RowMark } from '../layout/broker-rows';
  import { diskPath } from '../layout/disks';
  import t from '#texts/cluster';

  /** `load` is how full its bar is, from 0 to 1. */
  const { row, load }: { row: RowMark; load: number } = $props();

  const { brokerId, box, state: process } = $derived(row);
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
    fill="var(--{isDown ? 'down' : 'card'})"
    stroke="var(--{process === 'crashed' ? 'bad' : isDown ? 'ink3' : 'wire'})"
  />
  <Head head={row.head} {brokerId} down={isDown} />
  <Texts texts={row.texts} />
  {#each row.disks as { box: disk, trouble, texts }, dir (dir)}
    <path
      d={diskPath(disk)}
      fill="var(--{trouble === null ? 'stage' : `${trouble}-bg`})"
      stroke="var(--{trouble ?? 'ink2'})"
      stroke-width={trouble === null ? 1.3 : 2.2}
      data-testid="disk"
    />
    <Texts {texts} />
  {/each}
  {#if row.load !== null}
    {const bar = $derived(row.load.box)}
    <g data-testid="load">
      <title>{t().loadTooltip}</title>
      <rect {...bar} rx={bar.height / 2} fill="var(--line)" />
      <rect {...bar} width={bar.width * load} rx={bar.height / 2} fill="var(--accent)" />
    </g>
  {/if}
</Selectable>
