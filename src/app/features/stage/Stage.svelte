<script lang="ts">
  import type { Internal } from '../../../core/internals';
  import type { Selection } from '../../../core/model';
  import { brokerOf } from '../../../core/view';
  import type { Moment } from '../../run/moment';
  import { motionOf } from '../../run/motion';
  import { shareUnchanged } from '../../run/structural-sharing';
  import { grow, type Point } from '../../ui/layout/geometry';
  import { countdownMs, frameAt } from './layout/countdown';
  import { describeFrame } from './layout/describe';
  import { stageLayout } from './layout/layout';
  import { movingOf, shownFrame, stillOf } from './layout/scene';
  import Arrow from './marks/Arrow.svelte';
  import Card from './marks/Card.svelte';
  import { setStage } from './marks/context';
  import Flight from './marks/Flight.svelte';
  import Hatches from './marks/Hatches.svelte';
  import Label from './marks/Label.svelte';
  import Lane from './marks/Lane.svelte';
  import Link from './marks/Link.svelte';
  import MiniMap from './marks/MiniMap.svelte';
  import Pin from './marks/Pin.svelte';
  import Rejection from './marks/Rejection.svelte';
  import Selectable from './marks/Selectable.svelte';
  import Texts from './marks/Texts.svelte';
  import Watermark from './marks/Watermark.svelte';
  import { descriptions as t } from './messages/descriptions';

  interface Props {
    readonly moment: Moment;
    /** Size in CSS pixels; the stage fills it. */
    readonly width: number;
    readonly height: number;
    /** The smallest type is 14 px times this. By default it follows from the size, and it shrinks if it must. */
    readonly scale?: number;
    readonly phone?: boolean;
    /** The internals to draw; none at the Basic level, unless the scenario is about them. */
    readonly internals?: readonly Internal[];
    readonly selection: Selection;
    /** `anchor` is the point of the viewport that was clicked, or the mark's place for the keyboard. */
    readonly onselect: (selection: Selection, anchor?: Point) => void;
    /** Moves the window of the logs to an offset, or back to their end; without it the mini-map is a picture. */
    readonly onwindow?: (offset?: number) => void;
  }
  const {
    moment,
    width,
    height,
    scale,
    phone = false,
    internals = [],
    selection,
    onselect,
    onwindow,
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
    select: (selected, anchor) => {
      onselect(selected, anchor);
    },
  });

  /** What has not changed stays the same object, so its nodes are not touched. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const before = $derived(moment.before);
  const contents = $derived(
    keep('contents', {
      brokers: frame.view.brokers.map(({ brokerId }) => brokerId),
      hasController: frame.view.capabilities.controller,
      internals,
    }),
  );
  const layout = $derived(stageLayout({ width, height, scale, phone, ...contents }));
  const motion = $derived(motionOf(moment));
  const shown = $derived(shownFrame(moment, motion));
  const nowMs = $derived(countdownMs(moment, motion));
  const still = $derived(
    keep(
      'still',
      stillOf(
        nowMs === null || before === null ? shown : frameAt({ before, after: frame.view, nowMs }),
        layout,
      ),
    ),
  );
  const moving = $derived(keep('moving', movingOf({ moment, motion, layout, still })));
  const { scroll, change } = $derived(moving);

  /** Records turn solid as the sliding watermark passes them. */
  function solidBelow(brokerId: number): number {
    const sliding = moving.watermarks.find((each) => each.brokerId === brokerId);
    return Math.round(sliding?.offset ?? brokerOf(shown.view, brokerId)?.highWatermark ?? 0);
  }
</script>

<svg
  {id}
  class="stage"
  {width}
  {height}
  viewBox="0 0 {layout.width} {layout.height}"
  role="group"
  aria-label={describeFrame(frame)}
>
  <defs>
    <Hatches />
    <clipPath id="{id}-log">
      <rect x={layout.log.x - 3} width={layout.log.width + 6} height={layout.height} />
    </clipPath>
  </defs>
  <path
    d={moving.enclosure}
    data-testid="isr-enclosure"
    fill="var(--isr)"
    stroke="var(--accent)"
    stroke-width="2"
  >
    <title>{t().enclosure}</title>
  </path>
  <Texts texts={still.ruler} />
  {#if still.miniMap !== null}<MiniMap map={still.miniMap} {onwindow} />{/if}
  {#each still.cards as card (card.name)}<Card {card} />{/each}
  {#each still.lanes as lane (lane.brokerId)}
    <Lane
      {lane}
      {scroll}
      highWatermark={solidBelow(lane.brokerId)}
      drop={change * layout.cellSize * 0.22}
    />
  {/each}
  {#each still.pending as box (box.y)}
    <rect class="pending" data-testid="pending-outline" {...grow(box, 2)} rx="13" />
  {/each}
  {#each still.links as link (link.key)}<Link {link} />{/each}
  {#if still.formerWatermark !== null}
    {@const { x, y, width: distance, height: length } = still.formerWatermark}
    <path class="former" d="M{x} {y + length}V{y}h{distance * change}" />
  {/if}

  {#each moving.rejections.flatMap(({ bounces }) => bounces) as { request, response }, index (index)}
    <Arrow arrow={request} tone="ink" solid />
    <Arrow arrow={response} tone="bad" solid />
  {/each}
  {#each moving.watermarks as watermark (watermark.brokerId)}<Watermark {watermark} />{/each}

  {#each moving.pins as pin (pin.follower)}
    <Pin {pin} lit={moving.answered.includes(pin.follower)} />
  {/each}
  {#each moving.labels as label (label.key)}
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
  {#each moving.flights as { id: key, arrow, tone } (key)}<Arrow {arrow} {tone} />{/each}
  <g role="group" aria-label={t().messagesInFlight} data-walk data-in-flight>
    {#each moving.flights.filter(({ label, cargo }) => label !== null || cargo !== null) as flight, index (flight.id)}
      <Flight {flight} tabindex={index === 0 ? 0 : -1} />
    {/each}
  </g>
  <g data-in-flight>
    {#each moving.rejections as rejection, index (index)}<Rejection {rejection} />{/each}
  </g>
</svg>

<style>
  .stage {
    display: block;
    user-select: none;
    /* Text keeps the widths that the layout expects at any scale. */
    text-rendering: geometricPrecision;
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
