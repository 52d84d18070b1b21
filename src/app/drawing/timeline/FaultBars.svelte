<script lang="ts">
  import { onDestroy, tick } from 'svelte';
  import type { FaultBar, RunFaults } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { FaultEditor } from './fault-editor.svelte';
  import FaultDialog from './FaultDialog.svelte';
  import { LANE_HEIGHT, placeBars, type Grip } from './layout/fault-bars';
  import type { FrameScale } from './layout/scale';
  import { onAxisOf } from './layout/time-axis';
  import { faultBars as t } from './messages/fault-bars';

  /** A bar for each fault, from its start to its repair. The first lane lies over the row of step labels. */
  interface Props {
    readonly faults: RunFaults;
    readonly scale: FrameScale;
    readonly until: number;
    /** How far the first lane reaches up into the tracks, in px. */
    readonly overlap: number;
    readonly isEditable: boolean;
  }
  const { faults, scale, until, overlap, isEditable }: Props = $props();
  const id = $props.id();

  /** Further lanes scroll. */
  const LANES_MAX = 3;

  let root = $state<HTMLElement>();
  const current = $derived({ ...faults, scale, until });
  const editor = new FaultEditor(
    getRunContext(),
    () => current,
    (bar) => void refocus(bar),
  );
  onDestroy(editor.cancel);

  const scene = $derived(editor.held ?? current);
  const atRest = $derived(placeBars(scene.bars, scene));
  const lanes = $derived(atRest.map(({ lane }) => lane));
  const laneCount = $derived(Math.min(LANES_MAX, Math.max(0, ...lanes) + 1));
  const placed = $derived.by(() => {
    const { moved } = editor;
    if (moved === null) return atRest;
    const bars = scene.bars.map((bar) => (bar.position === moved.position ? moved : bar));
    return placeBars(bars, scene, lanes);
  });
  const endMs = $derived(scene.times.at(-1)?.ms ?? 0);

  /** The scale for the tracks during a gesture, and otherwise null. */
  export function heldScale(): FrameScale | null {
    return editor.held && onAxisOf(editor.held, faults.times, scale.frames);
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
    const x = clientX - (root?.getBoundingClientRect().left ?? 0);
    editor.down({ pointerId, clientX, frame: (x - scale.left) / scale.column, bar, grip });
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
  {@const ms = grip === 'end' ? (bar.toMs ?? endMs) : bar.fromMs}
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
  class="faults"
  class:scrolls={lanes.includes(LANES_MAX)}
  role="group"
  aria-label={t().faults}
  aria-busy={editor.isBusy}
  hidden={placed.length === 0}
  style:margin-top="{-overlap}px"
  style:height="{overlap + (laneCount - 1) * LANE_HEIGHT}px"
>
  {#each placed as { bar, lane, from, to, left, right, labelAt }, index (index)}
    <div
      class="fault"
      data-testid="fault-bar"
      role={isEditable ? undefined : 'img'}
      aria-label={isEditable ? undefined : t().described(bar.label, spanText(bar))}
      style:left="{left}px"
      style:width="{right - left}px"
      style:top="{lane * LANE_HEIGHT}px"
    >
      <div
        class="bar"
        class:open={bar.toMs === null}
        style:left="{from - left}px"
        style:width="{to - from}px"
      ></div>
      <span class="label {labelAt}" aria-hidden="true">
        {bar === editor.moved ? spanText(bar) : bar.label}
      </span>
      {#if isEditable}
        {#if bar.hasLength}{@render handle(bar, 'start')}{/if}
        {@render handle(bar, 'whole')}
        {#if bar.hasLength}{@render handle(bar, 'end')}{/if}
      {/if}
    </div>
  {/each}
  <span {id} hidden>{t().keyHint}</span>
</div>
{#if editor.inForm !== null}
  {@const bar = editor.inForm}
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
    height: 24px;
    color: var(--bad);
  }
  .bar {
    position: absolute;
    height: 100%;
    border: 1.5px solid;
    border-radius: 12px;
    background: var(--bad-bg);
  }
  .open {
    border-right-style: dotted;
    border-radius: 12px 0 0 12px;
  }
  .label {
    position: absolute;
    font-weight: 600;
    line-height: 24px;
    white-space: nowrap;
  }
  .inside {
    inset: 0 18px;
    overflow: hidden;
    text-align: center;
    text-overflow: ellipsis;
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
    border-radius: 12px;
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
