<script lang="ts">
  import { onDestroy, tick } from 'svelte';
  import type { FaultBar, RunFaults } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { FaultEditor } from './fault-editor.svelte';
  import FaultDialog from './FaultDialog.svelte';
  import { placeBars, placeFixedBars, stripOf, type Grip } from './layout/fault-bars';
  import type { Layout } from './layout/layout';
  import type { TimeScale } from './layout/time-axis';
  import t from '#texts/fault-bars';

  /** A bar for each fault, from its start to its repair. The first lane lies over the row of step labels. */
  interface Props {
    readonly faults: RunFaults;
    readonly scale: TimeScale;
    readonly until: number;
    readonly layout: Layout;
    readonly isEditable: boolean;
    readonly isZoomed: boolean;
  }
  const { faults, scale, until, layout, isEditable, isZoomed }: Props = $props();
  const id = $props.id();

  let root = $state<HTMLElement>();
  const current = $derived({
    ...faults,
    bars: faults.bars.filter(
      ({ fromMs, toMs }) =>
        fromMs <= scale.fromMs + scale.spanMs && (toMs ?? Infinity) >= scale.fromMs,
    ),
    scale,
    until,
  });
  const editor = new FaultEditor(
    getRunContext(),
    () => current,
    (bar) => void refocus(bar),
  );
  onDestroy(editor.cancel);

  const scene = $derived(editor.held ?? current);
  const atRest = $derived((isEditable ? placeBars : placeFixedBars)(scene.bars, scene));
  const lanes = $derived(atRest.map(({ lane }) => lane));
  const strip = $derived(stripOf(layout, lanes, isEditable));
  const placed = $derived.by(() => {
    const { moved } = editor;
    if (moved === null) return atRest;
    const labelled = { ...moved, label: spanText(moved) };
    const bars = scene.bars.map((bar) => (bar.position === moved.position ? labelled : bar));
    return placeBars(bars, scene, lanes).map((each) =>
      each.bar === labelled ? { ...each, bar: moved } : each,
    );
  });
  const endMs = $derived(scene.times.at(-1)?.ms ?? 0);

  /** The length of the axis during a gesture, and otherwise null. */
  export function heldSpanMs(): number | null {
    return editor.held?.scale.spanMs ?? null;
  }

  /** An end that a zoomed axis leaves out has no grip. */
  function isShown(ms: number): boolean {
    const { fromMs, spanMs } = scene.scale;
    return !isZoomed || (fromMs <= ms && ms <= fromMs + spanMs);
  }

  const seconds = (ms: number): number => Math.round(ms / 100) / 10;

  function spanText({ fromMs, toMs, hasLength }: FaultBar): string {
    if (!hasLength) return t().instant(seconds(fromMs));
    return toMs === null ? t().openSpan(seconds(fromMs)) : t().span(seconds(fromMs), seconds(toMs));
  }

  function press(event: PointerEvent, target: HTMLElement, bar: FaultBar, grip: Grip): void {
    const { button, isPrimary, pointerId, clientX } = event;
    if (button !== 0 || !isPrimary) return;
    target.focus({ preventScroll: true });
    target.setPointerCapture(pointerId);
    editor.down({ pointerId, clientX, bar, grip });
  }

  /** The focus follows a bar that has passed another one, and goes to the playhead after a deletion. */
  async function refocus(changed: FaultBar | null): Promise<void> {
    await tick();
    const focused = document.activeElement;
    if (focused !== document.body && root?.contains(focused) !== true) return;
    const index = atRest.findIndex(
      ({ bar }) => bar.label === changed?.label && bar.fromMs === changed.fromMs,
    );
    const owner = root?.children[index] ?? root?.parentElement;
    if (index !== -1 && owner?.contains(focused) === true) return;
    owner?.querySelector<HTMLElement>('[role="slider"][tabindex="0"]')?.focus();
  }
</script>

{#snippet handle(bar: FaultBar, grip: Grip)}
  {const ms = $derived(grip === 'end' ? (bar.toMs ?? endMs) : bar.fromMs)}
  <div
    class="grip {grip}"
    role="slider"
    tabindex={grip === 'start' ? -1 : 0}
    title="{t().described(bar.label, spanText(bar))} {t().pointerHint}"
    aria-label={grip === 'whole'
      ? bar.label
      : (grip === 'end' ? t().repairOf : t().startOf)(bar.label)}
    aria-describedby={id}
    aria-valuemin={0}
    aria-valuemax={seconds(Math.max(ms, endMs))}
    aria-valuenow={seconds(ms)}
    aria-valuetext={spanText(bar)}
    onpointerdown={(event) => {
      press(event, event.currentTarget, bar, grip);
    }}
    onpointermove={editor.move}
    onpointerup={editor.up}
    onpointercancel={editor.up}
    onblur={editor.confirm}
    onclick={() => {
      editor.click(bar);
    }}
    onkeydown={(event) => {
      editor.key(event, bar, grip);
    }}
  ></div>
{/snippet}

<div
  bind:this={root}
  class={['faults', { scrolls: strip.scrolls }]}
  role="group"
  aria-label={t().faults}
  aria-busy={editor.isBusy}
  hidden={placed.length === 0}
  style:margin-top="{-strip.overlap}px"
  style:height="{strip.height}px"
  style:--bar-height="{strip.barHeight}px"
>
  {#each placed as { bar, lane, from, to, left, right, label, labelAt }, index (index)}
    <div
      class="fault"
      data-testid="fault-bar"
      role={isEditable ? undefined : 'img'}
      aria-label={isEditable ? undefined : t().described(bar.label, spanText(bar))}
      style:left="{left}px"
      style:width="{right - left}px"
      style:top="{lane * strip.pitch}px"
    >
      <div
        class={['bar', { open: bar.toMs === null }]}
        style:left="{from - left}px"
        style:width="{to - from}px"
      ></div>
      <span class="label {labelAt}" aria-hidden="true">{label}</span>
      {#if isEditable}
        {const { fromMs, toMs } = $derived(atRest[index]?.bar ?? bar)}
        {#if bar.hasLength && isShown(fromMs)}{@render handle(bar, 'start')}{/if}
        {@render handle(bar, 'whole')}
        {#if bar.hasLength && isShown(toMs ?? endMs)}{@render handle(bar, 'end')}{/if}
      {/if}
    </div>
  {/each}
  <span {id} hidden>{t().keyHint}</span>
</div>
{#if editor.inForm !== null}
  {const bar = $derived(editor.inForm)}
  <FaultDialog
    {bar}
    onchange={(span) => {
      editor.change(bar, span);
    }}
    onclose={() => (editor.inForm = null)}
  />
{/if}

<style>
  .faults {
    position: relative;
    grid-column: -2;
    contain: strict;
    pointer-events: none;
  }
  .scrolls {
    overflow: hidden auto;
    pointer-events: auto;
  }
  .fault {
    position: absolute;
    display: flex;
    height: var(--bar-height);
    color: var(--bad);
  }
  .bar {
    position: absolute;
    height: 100%;
    border: 1.5px solid;
    border-radius: var(--radius-l);
    background: var(--bad-bg);
  }
  .open {
    border-right-style: dotted;
    border-radius: var(--radius-l) 0 0 var(--radius-l);
  }
  .label {
    position: absolute;
    font-weight: 600;
    line-height: var(--bar-height);
    white-space: nowrap;
  }
  .inside {
    inset: 0;
    text-align: center;
  }
  .before {
    right: calc(100% + 4px);
  }
  .after {
    left: calc(100% + 4px);
  }
  .grip {
    position: relative;
    flex: 0 0 24px;
    border-radius: var(--radius-l);
    outline-offset: -2px;
    cursor: col-resize;
    pointer-events: auto;
    touch-action: pan-y;
  }
  .whole {
    flex-grow: 1;
    cursor: grab;
  }
  [aria-busy='true'] .grip {
    cursor: progress;
  }
  .grip:not(.whole)::before {
    content: '';
    position: absolute;
    inset: 6px 9px;
    border-inline: 1.5px solid;
  }
</style>
