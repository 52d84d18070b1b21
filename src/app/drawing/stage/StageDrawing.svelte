<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Selection } from '../../../core/model';
  import { grow, type Box, type Point } from '../../ui/layout/geometry';
  import { reusedKeys } from '../../ui/layout/reused-keys';
  import { slidingLabelBox } from './layout/isr-labels';
  import type { StageLayout } from './layout/layout';
  import {
    isSettingOut,
    NO_TRAVEL,
    solidsAt,
    type Sliding,
    type Still,
    type Travelling,
  } from './layout/scene';
  import Arrow from './marks/Arrow.svelte';
  import Card from './marks/Card.svelte';
  import { setStage } from './marks/context';
  import Flight from './marks/Flight.svelte';
  import { markHasFocus } from './marks/focus';
  import Hatches from './marks/Hatches.svelte';
  import Icon from './marks/Icon.svelte';
  import Label from './marks/Label.svelte';
  import Lane from './marks/Lane.svelte';
  import Link from './marks/Link.svelte';
  import MiniMap from './marks/MiniMap.svelte';
  import Pin from './marks/Pin.svelte';
  import Selectable from './marks/Selectable.svelte';
  import Texts from './marks/Texts.svelte';
  import Watermark from './marks/Watermark.svelte';
  import { descriptions as t } from './messages/descriptions';
  import { linePath } from './layout/paths';

  /** Draws a scene that has been laid out, from a run or from a real cluster's logs. */
  interface Props {
    readonly layout: StageLayout;
    readonly still: Still;
    /** The still's links, once they have made room for the messages. */
    readonly links?: Still['links'];
    readonly sliding: Sliding;
    /** What the ISR's label must not cover while it slides. */
    readonly obstacles?: readonly Box[];
    readonly travelling?: Travelling;
    /** How much of the phase has passed. It changes with every paint, so only what moves reads it. */
    readonly share?: number;
    /** The same for the change of state, eased. */
    readonly change?: number;
    /** The picture in sentences. */
    readonly description: string;
    /** Size in CSS pixels. */
    readonly width: number;
    readonly height: number;
    readonly phone: boolean;
    /** The offset below which a broker's records are solid. */
    readonly solidBelow?: (brokerId: number) => number;
    readonly selection?: Selection;
    /** Without it, nothing can be selected. */
    readonly onselect?: ((selection: Selection, anchor?: Point) => void) | undefined;
    readonly onwindow?: ((offset?: number) => void) | undefined;
    /** More marks, drawn on the lanes and under the labels. */
    readonly children?: Snippet;
  }
  const {
    layout,
    still,
    links = still.links,
    sliding,
    obstacles = [],
    change = 1,
    travelling = NO_TRAVEL,
    share = 1,
    description,
    width,
    height,
    phone,
    solidBelow,
    selection = { kind: 'frame' },
    onselect,
    onwindow,
    children,
  }: Props = $props();

  const id = $props.id();
  setStage({
    id,
    get selection() {
      return selection;
    },
    get touch() {
      return phone;
    },
    get select() {
      return onselect;
    },
  });

  const { scroll } = $derived(sliding);
  const { responses, flights } = $derived(travelling);
  const solids = $derived(solidsAt(travelling, share));
  const keysOf = reusedKeys(markHasFocus);
  const keys = $derived(keysOf(flights.map(({ key }) => key)));
  const firstSelectable = $derived(flights.findIndex(({ isSelectable }) => isSelectable));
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
  <defs>
    <Hatches />
    <clipPath id="{id}-log">
      <rect x={layout.log.x - 3} width={layout.log.width + 6} height={layout.height} />
    </clipPath>
  </defs>
  <path
    d={sliding.enclosure}
    data-testid="isr-enclosure"
    fill={still.isIsrReceded ? 'transparent' : 'var(--isr)'}
    stroke="var(--{still.isIsrReceded ? 'ink3' : 'accent'})"
    stroke-width={still.isIsrReceded ? 1.2 : 2}
  >
    <title>{t().enclosure}</title>
  </path>
  {#each still.zoneBands ?? [] as band (band.y)}
    <rect class="zone" data-testid="zone-band" {...band} rx="16" />
  {/each}
  <Texts texts={still.ruler} />
  {#if still.miniMap !== null}<MiniMap map={still.miniMap} {onwindow} />{/if}
  {#each still.cards as card (card.name)}<Card {card} />{/each}
  {#each still.lanes as lane (lane.brokerId)}
    <Lane {lane} {scroll} highWatermark={solidBelow?.(lane.brokerId) ?? 0} {change} />
  {/each}
  {#if sliding.crown}
    <g pointer-events="none" data-testid="crown"><Icon {...sliding.crown} /></g>
  {/if}
  {@render children?.()}
  {#each still.pending as box (box.y)}
    <rect class="pending" data-testid="pending-outline" {...grow(box, 2)} rx="13" />
  {/each}
  {#each links as link (link.key)}<Link {link} />{/each}
  {#if still.formerWatermark !== null}
    {@const { x, y, width: distance, height: length } = still.formerWatermark}
    <path
      class="former"
      d={linePath([
        { x, y: y + length },
        { x, y },
        { x: x + distance * change, y },
      ])}
    />
  {/if}

  {#each sliding.watermarks as watermark (watermark.brokerId)}<Watermark {watermark} />{/each}

  {#each sliding.pins as pin (pin.follower)}
    <Pin
      {pin}
      lit={responses.some(
        (answer) => answer.message.to === pin.follower && isSettingOut(answer, share),
      )}
    />
  {/each}
  {#each still.labels as label, index (index)}
    {#if label.key === 'isr'}
      {@const at = slidingLabelBox(label.box, sliding, obstacles)}
      <Selectable
        selection={{ kind: 'isr', broker: null }}
        description={label.tooltip}
        testId="isr"
        spare="above"
        box={label.box}
      >
        <Label {label} {at} scale={at.width / label.box.width} titled={false} />
      </Selectable>
    {:else}
      <Label {label} />
    {/if}
  {/each}
  <g pointer-events="none">
    {#each flights as flight, index (index)}<Arrow {flight} />{/each}
  </g>
  <g role="group" aria-label={t().messagesInFlight} data-walk data-in-flight>
    {#each flights as flight, index (keys[index])}
      <Flight {flight} {share} {solids} tabindex={index === firstSelectable ? 0 : -1} />
    {/each}
  </g>
</svg>

<style>
  .stage {
    display: block;
    user-select: none;
    /* Text keeps the widths that the layout expects at any scale. */
    text-rendering: geometricPrecision;
  }
  .zone {
    fill: var(--ink3);
    fill-opacity: 0.16;
    pointer-events: none;
  }
  .pending,
  .former {
    fill: none;
    stroke-linecap: round;
    pointer-events: none;
  }
  .pending {
    stroke: var(--warn);
    stroke-width: 3;
    stroke-dasharray: 0.5 7;
  }
  .former {
    stroke: var(--accent);
    stroke-width: 2;
    stroke-dasharray: 3 5;
  }
</style>
