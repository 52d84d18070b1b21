<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../messages/stage';
  import { lagFont, roleFont, type LaneHeadMark } from '../layout/lane-head';
  import type { LaneLayout, StageLayout } from '../layout/layout';
  import Crown from '../../space-time/marks/Crown.svelte';
  import LagRing from './LagRing.svelte';

  interface Props {
    readonly head: LaneHeadMark;
    readonly lane: LaneLayout;
    readonly layout: StageLayout;
    /** CSS colour of the leader's epoch. */
    readonly epochFill: string;
  }
  const { head, lane, layout, epochFill }: Props = $props();

  const k = $derived(layout.scale);
  const small = $derived(lagFont(layout));
  const numberSize = $derived((lane.brokerId > 99 ? 11 : layout.compact ? 12.5 : 14) * k);
  /** Nothing of a stopped broker counts but its log. */
  const tone = $derived((live: string) => (head.stopped ? '--ink2' : live));
  const onDisc = $derived(head.leads && !head.stopped);
</script>

<LagRing circle={lane.circle} lag={head.lag} scale={k} stopped={head.stopped} />
<text
  x={lane.circle.x}
  y={lane.circle.y + numberSize * 0.36}
  text-anchor="middle"
  font-size={numberSize}
  font-weight="700"
  fill="var({onDisc ? '--on-accent' : '--ink'})">{lane.brokerId}</text
>
<text x={head.name.x} y={head.name.y} font-size={head.name.size} font-weight="700" fill="var(--ink)"
  >{t().broker2(lane.brokerId)}</text
>
{#if head.role !== null}
  <text
    x={head.role.x}
    y={head.role.y}
    font-size={roleFont(layout)}
    font-weight={head.leads ? 700 : 400}
    fill="var({tone(head.leads ? '--accent' : '--ink2')})">{head.role.text}</text
  >
{/if}
{#if head.crown !== null}<Crown
    foot={head.crown}
    scale={k}
    hollow={head.believesItLeads || head.stopped}
  />{/if}
{#if head.epoch !== null}
  {#if head.epoch.swatch}
    <rect
      x={head.epoch.x}
      y={head.epoch.y - 9 * k}
      width={6 * k}
      height={10 * k}
      rx={2 * k}
      fill={epochFill}
    />
  {/if}
  <text
    x={head.epoch.x + (head.epoch.swatch ? 10 * k : 0)}
    y={head.epoch.y}
    font-size={roleFont(layout)}
    class="mono"
    fill="var(--ink)">{head.epoch.text}</text
  >
{/if}
{#if head.lag !== null}
  {#if head.age !== null}
    <text
      x={head.age.x}
      y={head.age.y}
      font-size={small}
      fill="var({tone(head.lag.late ? '--bad' : '--ink2')})">{head.age.text}</text
    >
  {/if}
  {#if head.offsetLag !== null}
    <text
      x={head.offsetLag.x}
      y={head.offsetLag.y}
      font-size={small}
      fill="var({tone(head.lag.far ? '--bad' : '--ok')})">{head.offsetLag.text}</text
    >
  {/if}
{/if}
