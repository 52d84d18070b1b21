<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { StepInfo } from '../../../worker/protocol';
  import { shareUnchanged } from '../../run/structural-sharing';
  import { labelsAround, type Stop, type StopLabel } from './layout/steps';
  import type { FrameScale } from './layout/scale';

  const {
    stops,
    labels,
    rail,
    edges,
    scale,
    until,
    index,
    position,
    current,
  }: {
    stops: readonly Stop[];
    labels: readonly StopLabel[];
    rail: { readonly y: number; readonly labels: number };
    edges: { readonly left: number; readonly right: number };
    scale: FrameScale;
    until: number;
    index: number;
    position: number;
    /** The beat that was reached last. */
    current: StepInfo | null;
  } = $props();

  const here = $derived(
    current === null
      ? null
      : { frame: current.frame, x: scale.center(current.frame), label: current.name },
  );
  const shown = $derived(labelsAround(labels, here, edges));
  const from = $derived(stops[0]?.x ?? scale.left);
  const to = $derived(Math.max(scale.center(Math.min(index, until - 1)), stops.at(-1)?.x ?? from));
  const now = $derived(Math.max(from, scale.center(position)));
  const named = $derived(new Set(shown.others.map(({ frame }) => frame)));
  const isHere = $derived(here !== null && here.frame === index);
  const isAsked = $derived(
    here !== null && stops.some(({ frame, asks }) => asks && frame === here.frame),
  );
  const keep = shareUnchanged();
  /** A run of one's own has a hundred stops, and a step changes one or two. */
  const drawn = $derived(
    keep(
      'stops',
      stops
        .filter(({ frame, asks }) => asks || frame !== here?.frame)
        .map(({ frame, x, label, asks }) => {
          const state = frame < index ? 'passed' : asks && frame === index ? 'asked' : '';
          return { frame, x, label, asks, state, isNamed: named.has(frame) };
        }),
    ),
  );
  const QUESTION = 'M0,-9L9,0L0,9L-9,0Z';
</script>

<path class="line" d="M{from},{rail.y}H{to}" />
<path class="line passed" d="M{from},{rail.y}H{now}" />
{#if here !== null && !isAsked}
  {#if isHere}
    <circle class="ring" cx={here.x} cy={rail.y} r="7.5" />
  {/if}
  <circle class="stop passed" cx={here.x} cy={rail.y} r="4" />
{/if}
{#each drawn as stop, place (place)}
  {#if stop.asks}
    <path
      class="stop {stop.state}"
      d={QUESTION}
      transform="translate({stop.x},{rail.y})"
      role="img"
      aria-label={t().aQuestionAtFrame(
        stop.frame,
        stop.isNamed || stop.label === null ? '' : t().beat2(stop.label),
      )}
    />
    <text class="mark {stop.state}" x={stop.x} y={rail.y + 4}>?</text>
  {:else}
    <circle
      class="stop {stop.state}"
      cx={stop.x}
      cy={rail.y}
      r={stop.isNamed ? 4.5 : 3}
      role={stop.isNamed ? undefined : 'img'}
      aria-label={stop.isNamed ? undefined : t().beat3(stop.label ?? '')}
    />
  {/if}
{/each}
{#each shown.others as label (label.frame)}
  <text x={label.x} y={rail.labels}>{label.text}</text>
{/each}
{#if shown.here !== null}
  <text class="here" x={shown.here.x} y={rail.labels}>{shown.here.text}</text>
{/if}

<style>
  .line {
    fill: none;
    stroke: var(--line2);
    stroke-width: 2;
  }
  .line.passed {
    stroke: var(--accent);
  }
  .stop {
    fill: var(--surface);
    stroke: var(--ink3);
    stroke-width: 1.6;
  }
  .stop.passed {
    fill: var(--accent);
    stroke: var(--accent);
  }
  .stop.asked {
    stroke: var(--accent);
    stroke-width: 2.4;
  }
  .ring {
    fill: var(--surface);
    stroke: var(--accent);
    stroke-width: 2;
  }
  text {
    font-size: 12px;
    fill: var(--ink2);
    text-anchor: middle;
  }
  .here {
    fill: var(--accent);
    font-weight: 700;
  }
  .mark {
    font-size: 11px;
    font-weight: 700;
    fill: var(--ink);
  }
  .mark.passed {
    fill: var(--on-accent);
  }
</style>
