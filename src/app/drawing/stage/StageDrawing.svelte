<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Selection } from '#core/model';
  import { grow, type Point } from '../../ui/layout/geometry';
  import { reusedKeys } from '../../ui/layout/reused-keys';
  import { centerOf } from './layout/labels';
  import type { StageLayout } from './layout/regions';
  import { linePath, type Path } from './layout/paths';
  import type { Picture } from './layout/picture';
  import { rowRadius } from './layout/rows';
  import Condition from './marks/Condition.svelte';
  import { setStage, type StageContext } from './marks/context';
  import Card from './marks/Card.svelte';
  import Comparison from './marks/Comparison.svelte';
  import FetchLine from './marks/FetchLine.svelte';
  import Flights from './marks/Flights.svelte';
  import FollowerProgress from './marks/FollowerProgress.svelte';
  import Gate from './marks/Gate.svelte';
  import Hatches from './marks/Hatches.svelte';
  import Icon from './marks/Icon.svelte';
  import Label from './marks/Label.svelte';
  import Lane from './marks/Lane.svelte';
  import Link from './marks/Link.svelte';
  import MiniMap from './marks/MiniMap.svelte';
  import Selectable from './marks/Selectable.svelte';
  import Texts from './marks/Texts.svelte';
  import Watermark from './marks/Watermark.svelte';
  import Wire from './marks/Wire.svelte';
  import { markHasFocus } from './marks/focus';
  import t from '#texts/descriptions';

  /** Draws a picture, from a run or from a real cluster's logs. */
  interface Props {
    readonly layout: StageLayout;
    readonly picture: Picture;
    readonly trails?: readonly Path[];
    /** The picture described in sentences, for screen readers. */
    readonly description: string;
    /** The stage's size in CSS pixels. */
    readonly width: number;
    readonly height: number;
    readonly phone: boolean;
    readonly selection?: Selection;
    /** Called when the user selects a mark. Without this handler, nothing can be selected. */
    readonly onselect?: ((selection: Selection, anchor?: Point) => void) | undefined;
    readonly onwindow?: ((offset?: number) => void) | undefined;
    readonly onlink?: StageContext['toggleLink'];
    /** Extra marks, drawn over the brokers' rows and under the labels. */
    readonly children?: Snippet;
    /** Extra marks, drawn over everything else. */
    readonly above?: Snippet;
  }
  const {
    layout,
    picture,
    trails = [],
    description,
    width,
    height,
    phone,
    selection = { kind: 'frame' },
    onselect,
    onwindow,
    onlink,
    children,
    above,
  }: Props = $props();

  const FINGER = 44;

  const id = $props.id();
  setStage({
    id,
    get selection() {
      return selection;
    },
    get leastTarget() {
      return phone ? FINGER / layout.scale : 0;
    },
    get select() {
      return onselect;
    },
    get toggleLink() {
      return onlink;
    },
  });

  const { enclosure, ruler, miniMap, zoneBands, lanes, cards, crown, watermarks, progress } =
    $derived(picture);
  const { pending, links, fetches, requests, gates, comparisons, labels, halos } =
    $derived(picture);
  const keysOf = reusedKeys(markHasFocus);
  const watermarkKeys = $derived(keysOf(watermarks.map(({ key }) => key)));
</script>

<svg
  {id}
  class="stage"
  {width}
  {height}
  viewBox="0 0 {layout.width} {layout.height}"
  role="group"
  aria-label={description}
>
  <defs><Hatches /></defs>
  {#each zoneBands as band, index (index)}
    <rect class="zone" data-testid="zone-band" {...band} rx="16" />
  {/each}
  <path d={enclosure} fill="var(--accent-bg)" fill-opacity="0.55">
    <title>{t().enclosure}</title>
  </path>
  <g pointer-events="none">
    {#each lanes as { brokerId, box } (brokerId)}
      <rect
        x={box.x}
        y={box.y}
        width={box.width}
        height={box.height}
        rx={rowRadius(box)}
        fill="var(--card)"
        stroke="var(--line)"
      />
    {/each}
    {#each halos as { box, opacity, tone = 'accent' }, index (index)}
      <rect
        class="halo"
        stroke="var(--{tone})"
        data-testid="halo"
        {...grow(box, 2.5)}
        rx="12"
        {opacity}
      />
    {/each}
    {#each trails as trail, index (index)}
      <path class="trail" data-testid="trail" d={linePath(trail)} />
    {/each}
    {#each
      labels.filter(({ owner }) => owner) as { box, owner = box, tone, opacity }, index (index)
    }
      <path
        d={linePath([centerOf(box), owner])}
        stroke="var(--{tone === 'ink' ? 'ink3' : tone})"
        stroke-width="1.5"
        {opacity}
      />
    {/each}
    {#each picture.wires as wire (wire.key)}<Wire {wire} />{/each}
    {#each fetches as fetch, index (index)}<FetchLine {fetch} />{/each}
  </g>
  <Texts texts={ruler} />
  {#if miniMap !== null}<MiniMap map={miniMap} {onwindow} />{/if}
  {#each cards as card (card.name)}<Card {card} />{/each}
  {#each lanes as lane (lane.brokerId)}<Lane {lane} />{/each}
  {#each picture.conditions as condition (condition.key)}<Condition {condition} />{/each}
  <!-- The ISR's outline is drawn over the rows, so that it stays visible while it moves across a row. -->
  <path class="isr" d={enclosure} data-testid="isr-enclosure" />
  {#if crown}
    <g pointer-events="none" data-testid="crown" opacity={crown.opacity}>
      <Icon {...crown} />
    </g>
  {/if}
  {@render children?.()}
  {#each pending as { key, box, opacity } (key)}
    <rect class="pending" data-testid="pending-outline" {...box} rx="12" {opacity} />
  {/each}
  {#each progress as each, index (index)}<FollowerProgress progress={each} />{/each}
  {#each watermarks as watermark, place (watermarkKeys[place])}<Watermark {watermark} />{/each}
  {#each links as link (link.key)}<Link {link} wires={picture.wires} />{/each}
  {#each labels as label, index (index)}
    {#if label.key === 'isr'}
      <Selectable
        selection={{ kind: 'isr', broker: null }}
        description={label.tooltip}
        testId="isr"
        spare="above"
        box={label.box}
      >
        <Label {label} titled={false} />
      </Selectable>
    {:else}
      <Label {label} />
    {/if}
  {/each}
  {#each gates as gate, index (index)}<Gate {gate} />{/each}
  <Flights {fetches} {requests} />
  {#each comparisons as comparison, index (index)}<Comparison {comparison} />{/each}
  {@render above?.()}
</svg>

<style>
  .stage {
    display: block;
    user-select: none;
    /* Text keeps the widths that the layout expects at any scale. */
    text-rendering: geometricPrecision;
  }
  .zone {
    fill: none;
    stroke: var(--ink3);
    stroke-dasharray: 9 4;
    pointer-events: none;
  }
  .isr {
    fill: none;
    pointer-events: none;
    stroke: var(--accent);
    stroke-width: 2.4;
  }
  .halo {
    fill: none;
    stroke-opacity: 0.22;
    stroke-width: 6;
  }
  .pending,
  .trail {
    fill: none;
    stroke-width: 3;
    stroke-dasharray: 0.5 7;
    stroke-linecap: round;
    pointer-events: none;
  }
  .pending {
    stroke: var(--warn);
  }
  .trail {
    stroke: var(--accent);
    stroke-opacity: 0.6;
  }
</style>
