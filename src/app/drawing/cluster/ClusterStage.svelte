<script lang="ts">
  import { chosen } from '#i18n/texts';
  import { motionOf, phaseOf } from '../../run/motion';
  import { shareUnchanged } from '../../ui/layout/structural-sharing';
  import { emphasisOf } from '../stage/layout/emphasis';
  import { remembering } from '../stage/layout/keyframe';
  import { tween } from '../stage/layout/tween';
  import Card from '../stage/marks/Card.svelte';
  import Flights from '../stage/marks/Flights.svelte';
  import Label from '../stage/marks/Label.svelte';
  import Wire from '../stage/marks/Wire.svelte';
  import { setStage } from '../stage/marks/context';
  import Hatches from '../stage/marks/Hatches.svelte';
  import Link from '../stage/marks/Link.svelte';
  import Texts from '../stage/marks/Texts.svelte';
  import type { PartitionSwitch, StageProps } from '../stage/stage-props';
  import { describeCluster } from './layout/describe';
  import { gridOf } from './layout/grid';
  import { clusterTargets } from './layout/obstacles';
  import { clusterRequests } from './layout/requests';
  import { clusterScene, gridContents } from './layout/scene';
  import { crownRoute, slidingOf, wordsAt } from './layout/transitions';
  import BrokerRow from './marks/BrokerRow.svelte';
  import Crown from './marks/Crown.svelte';
  import KeyTag from './marks/KeyTag.svelte';
  import PartitionButton from './marks/PartitionButton.svelte';
  import Replica from './marks/Replica.svelte';
  import ZoneBand from './marks/ZoneBand.svelte';

  /** Every partition of a run: brokers are rows, and partitions are columns. */
  const {
    moment,
    width,
    height,
    scale,
    phone = false,
    internals = [],
    selection = { kind: 'frame' },
    onselect,
    isStepping = false,
    isOverview = false,
    clusterMarks,
    overlay,
    controls,
    onswitch,
    focused,
  }: StageProps & PartitionSwitch = $props();

  const id = $props.id();
  setStage({
    id,
    get selection() {
      return selection;
    },
    // Enlarged targets would cover their neighbours in the grid.
    leastTarget: 0,
    get select() {
      return onselect;
    },
    get toggleLink() {
      return needs?.hasLinks === true ? controls?.onlink : undefined;
    },
  });

  /** What has not changed stays the same object, so its nodes are not touched. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const before = $derived(moment.before?.cluster === undefined ? null : moment.before);
  const contents = $derived(keep('contents', gridContents(frame)));
  const needs = $derived(keep('needs', controls?.needs ?? null));
  const grid = $derived(gridOf({ width, height, scale, phone, controls: needs, ...contents }));
  const selected = $derived(selection.kind === 'message' ? selection.message : null);
  // Remembered scenes have words, so they last only as long as the language.
  const attention = $derived(
    keep('attention', { isOverview, selected, internals, language: chosen().language }),
  );
  const sceneAt = $derived.by(() => {
    const given = { grid, attention };
    return remembering((keyframe) => {
      const emphasis = emphasisOf(keyframe, given.attention.internals, given.attention);
      const made = keep('scene', clusterScene(keyframe.frame, given.grid, emphasis));
      return {
        scene: made,
        traffic: clusterRequests(keyframe, { scene: made, grid: given.grid, emphasis }),
      };
    });
  });

  const phase = $derived(phaseOf(moment));

  const { slide, travel } = $derived.by(() => {
    const kind = frame.transition.phases[phase]?.kind;
    const from = kind === undefined ? null : sceneAt({ before, frame }, phase - 1, isStepping);
    const to = sceneAt({ before, frame }, phase, isStepping);
    return {
      slide: {
        scene: to.scene,
        former: from?.scene === to.scene ? null : (from?.scene ?? null),
        grid,
      },
      travel: tween({
        from: (from ?? to).traffic,
        to: to.traffic,
        share: () => share,
        isLinear: kind === 'countdown',
      }),
    };
  });
  const handovers = $derived(
    slide.scene.columns.map((column, index) => crownRoute(column, slide.former?.columns[index])),
  );

  // Only these change with every paint.
  const share = $derived(motionOf(moment).share);
  const { requests, labels } = $derived(travel.picture);
  const change = $derived(slide.former === null ? 1 : travel.moved());
  const scene = $derived(wordsAt(slide, change));
  const sliding = $derived(keep('sliding', slidingOf(slide, change)));
</script>

{@render controls?.layer(scene.controls, grid.scale)}
<svg
  {id}
  class="stage"
  {width}
  {height}
  viewBox="0 0 {grid.width} {grid.height}"
  role="group"
  aria-label={describeCluster(frame)}
  data-testid="cluster-view"
>
  <defs><Hatches /></defs>
  {#each scene.cards as card (card.name)}
    <Card {card} />
    {#each card.tags ?? [] as tag, index (index)}<KeyTag {tag} />{/each}
  {/each}
  {#each scene.zones as band, index (index)}<ZoneBand {band} />{/each}
  {#if onswitch !== undefined}<Texts texts={scene.hint} />{/if}
  {#each scene.rows as row, index (row.brokerId)}
    <BrokerRow {row} load={sliding.loads[index] ?? 0} />
  {/each}
  <g pointer-events="none">
    <rect class="isr" {...scene.isrKey.box} rx="4" />
    <Texts texts={[scene.isrKey.text]} />
    {#each scene.columns as { box, place, isSubject }, index (index)}
      {#if isSubject}
        <rect
          class="changed"
          data-testid="changed-partition"
          {...box}
          height={place.y + grid.heading.height + 6 - box.y}
          rx="9"
        />
      {/if}
      <path class="isr" data-testid="isr-enclosure" d={sliding.enclosures[index]} />
    {/each}
    {#each scene.topics as { text, rule }, index (index)}
      <Texts texts={[text]} />
      <rect {...rule} fill="var(--ink3)" />
    {/each}
  </g>
  {#each scene.columns as { name, box, heading, replicas, description } (name)}
    <PartitionButton
      {description}
      testId="partition-{name}"
      {box}
      takesFocus={focused === name}
      onpress={
        onswitch &&
        ((by) => {
          onswitch(name, by, { x: box.x / grid.width, width: box.width / grid.width });
        })
      }
    >
      <rect {...box} height={grid.area.y - box.y} fill="transparent" />
      <Texts texts={heading} />
      {#each replicas as replica (replica.brokerId)}
        <g data-testid="replica-{replica.role}">
          <title>{replica.description}</title>
          <Replica {replica} />
        </g>
      {/each}
    </PartitionButton>
  {/each}
  <g pointer-events="none">
    {#each scene.columns as { crown }, index (index)}
      {const box = $derived(sliding.crowns[index])}
      {#if box}
        <Crown {box} way={handovers[index] ?? []} isHollow={crown?.isHollow ?? true} />
      {/if}
    {/each}
  </g>
  {@render clusterMarks?.(scene.cards)}
  {#each scene.links as link (link.key)}<Wire wire={link} />{/each}
  {#each scene.links as link (link.key)}<Link {link} wires={[link]} />{/each}
  {#each labels as label, index (index)}<Label {label} />{/each}
  <Flights fetches={[]} {requests} />
  {@render overlay?.({
    view: frame.view,
    columns: null,
    flags: [],
    replicasOf: (partition) => scene.columns.find(({ name }) => name === partition)?.replicas ?? [],
    targets: () => clusterTargets(scene, grid),
  })}
</svg>

<style>
  .stage {
    display: block;
    user-select: none;
    text-rendering: geometricPrecision;
  }
  .changed {
    fill: var(--card);
    stroke: var(--accent);
    stroke-opacity: 0.25;
    stroke-width: 5;
  }
  .isr {
    fill: var(--accent);
    fill-opacity: 0.07;
    stroke: var(--accent);
    stroke-width: 1.6;
  }
</style>
