<script lang="ts">
  import { motionOf, phaseOf, shownFrame } from '../../run/motion';
  import { phase as eased } from '../../ui/layout/geometry';
  import { shareUnchanged } from '../../ui/layout/structural-sharing';
  import { countdownMs, frameAt, hasCountdown } from '../stage/layout/countdown';
  import { emphasisOf, isComplete } from '../stage/layout/emphasis';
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
  import { changedColumns, clusterScene, formerScene, gridContents } from './layout/scene';
  import { crownPath, slides, slidingOf, wordsAt } from './layout/transitions';
  import BrokerRow from './marks/BrokerRow.svelte';
  import Crown from './marks/Crown.svelte';
  import KeyTag from './marks/KeyTag.svelte';
  import PartitionButton from './marks/PartitionButton.svelte';
  import Replica from './marks/Replica.svelte';
  import Token from './marks/Token.svelte';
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
  const mood = $derived({ isAtRest, isStepping, isOverview });
  const coloursEpochs = $derived(frame.staging.coloursEpochs || isComplete(internals));
  const look = $derived(
    keep('look', { isAtRest, changed: changedColumns(frame, mood), coloursEpochs }),
  );
  const current = $derived(keep('current', clusterScene(drawn, grid, look)));
  const former = $derived(
    shown === frame && !isAtRest && before !== null && slides(before, frame)
      ? formerScene(before, frame, grid, look)
      : null,
  );
  const slide = $derived({ scene: current, former, grid });
  const change = $derived(former === null ? 1 : eased(motion.change, { from: 0, to: 1 }));
  const scene = $derived(wordsAt(slide, change));
  const sliding = $derived(keep('sliding', slidingOf(slide, change)));
  const handovers = $derived(
    current.columns.map((column, index) => crownPath(column, former?.columns[index])),
  );
  const selected = $derived(selection.kind === 'message' ? selection.message : null);
  const emphasis = $derived(emphasisOf({ frame, shown, internals: [], selected, ...mood }));
  const tokens = $derived(
    keep(
      'tokens',
      tokensOf({ frame, shown, phase, emphasis, coloursEpochs, handovers, grid, scene }),
    ),
  );
  const operator = $derived(tokens.flatMap((token) => token.operator ?? []).slice(0, 1));
  const firstSelectable = $derived(
    tokens.findIndex(({ messageId, shape }) => messageId !== null && shape !== null),
  );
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
    {#each scene.columns as { box, place, strength }, index (index)}
      {#if strength === 'subject'}
        <rect
          class="changed"
          data-testid="changed-partition"
          {...box}
          height={place.y + grid.heading.height + 6 - box.y}
          rx="9"
        />
      {/if}
      <path class="isr {strength}" data-testid="isr-enclosure" d={sliding.enclosures[index]} />
    {/each}
    {#each scene.topics as { text, rule }, index (index)}
      <Texts texts={[text]} /><rect {...rule} fill="var(--ink3)" />
    {/each}
  </g>
  {#each scene.columns as { name, box, heading, replicas, description, strength } (name)}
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
          <title>{replica.description}</title><Replica
            {replica}
            isReceded={strength === 'receded'}
          />
        </g>
      {/each}
    </PartitionButton>
  {/each}
  <g pointer-events="none">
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
    {#each scene.columns as { crown, strength }, index (index)}
      {@const box = sliding.crowns[index]}
      {#if box}
        <Crown
          {box}
          way={handovers[index] ?? []}
          isHollow={crown?.isHollow ?? true}
          isReceded={strength === 'receded'}
        />
      {/if}
    {/each}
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
    fill: var(--surface);
    stroke: var(--ink2);
  }
  .isr {
    fill: var(--accent);
    fill-opacity: 0.07;
    stroke: var(--accent);
    stroke-width: 1.6;
  }
  .subject {
    stroke-width: 2.6;
  }
  .receded {
    fill: var(--ink3);
    fill-opacity: 0.04;
    stroke: var(--ink3);
    stroke-width: 1;
  }
</style>
