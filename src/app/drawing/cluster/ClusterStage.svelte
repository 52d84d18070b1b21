<script lang="ts">
  import { motionOf, phaseOf, shownFrame } from '../../run/motion';
  import { phase as eased } from '../../ui/layout/geometry';
  import { shareUnchanged } from '../../ui/layout/structural-sharing';
  import { countdownMs, frameAt, hasCountdown } from '../stage/layout/countdown';
  import { emphasisOf } from '../stage/layout/emphasis';
  import Card from '../stage/marks/Card.svelte';
  import { setStage } from '../stage/marks/context';
  import Hatches from '../stage/marks/Hatches.svelte';
  import Link from '../stage/marks/Link.svelte';
  import Texts from '../stage/marks/Texts.svelte';
  import { descriptions } from '../stage/messages/descriptions';
  import type { PartitionSwitch, StageProps } from '../stage/stage-props';
  import { describeCluster } from './layout/describe';
  import { tokensOf } from './layout/flights';
  import { gridOf } from './layout/grid';
  import { changedColumns, clusterScene, columnsOf, gridContents } from './layout/scene';
  import { bandPath, fadingReplicas } from './layout/transitions';
  import BrokerRow from './marks/BrokerRow.svelte';
  import PartitionButton from './marks/PartitionButton.svelte';
  import Replica from './marks/Replica.svelte';
  import Token from './marks/Token.svelte';

  /** Every partition of a run: brokers are rows, and partitions are columns. */
  const {
    moment,
    width,
    height,
    scale,
    phone = false,
    selection,
    onselect,
    isStepping = false,
    isOverview = false,
    clusterMarks,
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
    touch: false,
    get select() {
      return onselect;
    },
  });

  /** What has not changed stays the same object, so its nodes are not touched. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const before = $derived(moment.before?.cluster === undefined ? null : moment.before);
  const contents = $derived(keep('contents', gridContents(frame)));
  const grid = $derived(gridOf({ width, height, scale, phone, ...contents }));
  // Only what moves reads `motion`, which changes with every paint. The rest follows the phase.
  const motion = $derived(motionOf(moment));
  const phase = $derived(phaseOf(moment));
  const isAtRest = $derived(phase === frame.transition.phases.length);
  const shown = $derived(before === null ? frame : shownFrame(moment));
  const isCounting = $derived(shown !== frame && hasCountdown(shown, frame));
  const nowMs = $derived(isCounting ? countdownMs(shown, frame, motion.nowMs) : null);
  const drawn = $derived(
    nowMs === null ? shown : frameAt({ before: shown, after: frame.view, nowMs }),
  );
  const scene = $derived(keep('scene', clusterScene(drawn, grid, isAtRest)));
  const mood = $derived({ isAtRest, isStepping, isOverview });
  const changed = $derived(changedColumns(frame, mood));
  const selected = $derived(selection.kind === 'message' ? selection.message : null);
  const emphasis = $derived(emphasisOf({ frame, shown, internals: [], selected, ...mood }));
  const tokens = $derived(
    keep('tokens', tokensOf({ before, frame, shown, phase, emphasis, isStepping, grid, scene })),
  );
  const operator = $derived(tokens.flatMap((token) => token.operator ?? []).slice(0, 1));
  const firstSelectable = $derived(
    tokens.findIndex(({ messageId, shape }) => messageId !== null && shape !== null),
  );

  const previous = $derived(shown === frame && !isAtRest ? before : null);
  const former = $derived(previous === null ? [] : columnsOf(previous, grid));
  const fading = $derived(fadingReplicas(former, scene.columns));
  // Every change of the ISR changes a role, so no band moves unless a replica fades.
  const change = $derived(fading.length === 0 ? 1 : eased(motion.change, { from: 0, to: 1 }));
</script>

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
  {#each scene.cards as card (card.name)}<Card {card} />{/each}
  {#if onswitch !== undefined}<Texts texts={scene.hint} />{/if}
  {#each scene.rows as row (row.brokerId)}<BrokerRow {row} />{/each}
  <g pointer-events="none">
    {#each scene.columns as { box, band }, index (index)}
      {#if changed.includes(index)}
        <rect class="changed" data-testid="changed-partition" {...box} rx="9" />
      {/if}
      <path class="band" d={bandPath(band, former[index]?.band ?? null, change)} />
    {/each}
    {#each scene.topics as { text, rule }, index (index)}
      <Texts texts={[text]} /><rect {...rule} fill="var(--ink3)" />
    {/each}
    <Texts texts={operator} />
    {#each tokens as { key, arrow, tone, state } (key)}
      <g stroke="var(--{tone})">
        <path
          d={arrow.line}
          fill="none"
          stroke-width="1.6"
          stroke-dasharray={state === 'moving' ? undefined : '5 4'}
          data-testid="arrow"
        />
        {#if state !== 'lost'}<path d={arrow.head} fill="var(--{tone})" />{/if}
      </g>
    {/each}
  </g>
  {#each scene.columns as { name, box, heading, replicas, description } (name)}
    <PartitionButton
      {description}
      testId="partition-{name}"
      {box}
      takesFocus={focused === name}
      onpress={onswitch &&
        ((by) => {
          onswitch(name, by, { x: box.x / grid.width, width: box.width / grid.width });
        })}
    >
      <rect {...box} height={grid.area.y - box.y} fill="transparent" />
      <Texts texts={heading} />
      {#each replicas as replica (replica.brokerId)}
        <g data-testid="replica-{replica.role}">
          <title>{replica.description}</title><Replica {replica} />
        </g>
      {/each}
    </PartitionButton>
  {/each}
  <g opacity={1 - change} pointer-events="none" aria-hidden="true">
    {#each fading as replica, index (index)}<Replica {replica} />{/each}
  </g>
  {@render clusterMarks?.(scene.cards)}
  {#each scene.links as link (link.key)}<Link {link} />{/each}
  <g role="group" aria-label={descriptions().messagesInFlight} data-walk data-in-flight>
    {#each tokens as token, index (token.key)}
      {#if token.shape !== null}
        <Token
          {token}
          shape={token.shape}
          share={motion.share}
          tabindex={index === firstSelectable ? 0 : -1}
        />
      {/if}
    {/each}
  </g>
</svg>

<style>
  .stage {
    display: block;
    user-select: none;
    text-rendering: geometricPrecision;
  }
  .changed {
    fill: var(--accent);
    fill-opacity: 0.06;
    stroke: var(--accent);
    stroke-opacity: 0.7;
  }
  .band {
    stroke: var(--accent);
    stroke-opacity: 0.35;
    stroke-width: 6;
  }
</style>
