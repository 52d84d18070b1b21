<svelte:options namespace="svg" />

<script lang="ts">
  import Icon from '../../stage/marks/Icon.svelte';
  import Selectable from '../../stage/marks/Selectable.svelte';
  import Texts from '../../stage/marks/Texts.svelte';
  import { BADGE_RADIUS, type RowMark } from '../layout/broker-rows';
  import { diskPath } from '../layout/disks';
  import { cluster as t } from '../messages/cluster';

  /** `load` is how full its bar is, from 0 to 1. */
  const { row, load }: { row: RowMark; load: number } = $props();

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
    fill="var(--{isDown ? 'down' : 'surface'})"
    stroke="var(--{process === 'crashed' ? 'bad' : isDown ? 'ink3' : 'line2'})"
  />
  {#if badge !== null}
    <circle
      cx={badge.x}
      cy={badge.y}
      r={BADGE_RADIUS}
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
  {#each row.disks as { box: disk, trouble, texts }, dir (dir)}
    <path
      d={diskPath(disk)}
      fill="var(--{trouble === null ? 'bg' : `${trouble}-bg`})"
      stroke="var(--{trouble ?? 'ink2'})"
      stroke-width={trouble === null ? 1.3 : 2.2}
      data-testid="disk"
    />
    <Texts {texts} />
  {/each}
  {#if row.load !== null}
    {@const bar = row.load.box}
    <g data-testid="load">
      <title>{t().loadTooltip}</title>
      <rect {...bar} rx={bar.height / 2} fill="var(--line)" />
      <rect {...bar} width={bar.width * load} rx={bar.height / 2} fill="var(--accent)" />
    </g>
  {/if}
</Selectable>
