<svelte:options namespace="svg" />

<script lang="ts">
  import type { KafkaHeadMark } from '../../layout/kafka/lane';
  import type { LaneLayout, StageLayout } from '../../layout/layout';
  import Crown from '../../../space-time/marks/Crown.svelte';

  interface Props {
    readonly head: KafkaHeadMark;
    readonly lane: LaneLayout;
    readonly layout: StageLayout;
  }
  const { head, lane, layout }: Props = $props();

  const k = $derived(layout.scale);
  const { circle } = $derived(lane);
  const leads = $derived(head.crown === 'registered' && !head.down);
  const size = $derived((lane.brokerId > 99 ? 11 : layout.compact ? 12 : 14) * k);
  const badge = $derived({ x: circle.x - circle.r * 0.85, y: circle.y + circle.r * 0.75 });
  const arm = $derived(2.6 * k);
</script>

<circle
  cx={circle.x}
  cy={circle.y}
  r={circle.r}
  fill={leads ? 'var(--accent)' : 'var(--surface)'}
  stroke="var({leads ? '--accent' : '--ink2'})"
  stroke-width={1.6 * k}
  stroke-dasharray={head.down ? `${3 * k} ${3 * k}` : null}
/>
<text
  x={circle.x}
  y={circle.y + size * 0.36}
  text-anchor="middle"
  font-size={size}
  font-weight="700"
  fill="var({leads ? '--on-accent' : '--ink'})">{lane.brokerId}</text
>
{#if head.crown !== null}
  <Crown
    foot={head.crownFoot}
    scale={head.crownScale}
    hollow={head.crown === 'believed' || head.down}
  />
{/if}
{#if head.down || head.word === 'paused'}
  <circle cx={badge.x} cy={badge.y} r={6 * k} fill="var(--ink2)" />
  <path
    d={head.down
      ? `M${badge.x - arm},${badge.y - arm}l${2 * arm},${2 * arm}m0,${-2 * arm}l${-2 * arm},${2 * arm}`
      : `M${badge.x - arm * 0.6},${badge.y - arm}v${2 * arm}m${arm * 1.2},0v${-2 * arm}`}
    stroke="var(--surface)"
    stroke-width={1.8 * k}
  />
{/if}
<text x={head.name.x} y={head.name.y} font-size={head.name.size} font-weight="700" fill="var(--ink)"
  >{head.name.text}</text
>
<text
  x={head.epoch.x}
  y={head.epoch.y}
  font-size={head.epoch.size}
  font-weight={head.epoch.differs ? 700 : 400}
  class="mono"
  fill="var({head.epoch.differs ? '--bad' : '--ink2'})">{head.epoch.text}</text
>
{#each head.role as line, index (index)}
  <text
    x={line.x}
    y={line.y}
    font-size={head.roleSize}
    font-weight={leads ? 700 : 400}
    fill="var({leads ? '--accent' : '--ink2'})">{line.text}</text
  >
{/each}
