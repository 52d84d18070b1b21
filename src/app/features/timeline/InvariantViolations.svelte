<script lang="ts">
  import { paragraph, series } from '../../../i18n/words';
  import { timeline as t } from './messages/timeline';
  import type { Layout } from './layout/layout';
  import type { ViolationMark } from './layout/marks';

  /** Squares where invariants first break and the red line from the first of them on. They lie above the slider. */
  const {
    broken,
    layout,
    right,
    width,
    onseek,
  }: {
    broken: readonly ViolationMark[];
    layout: Layout;
    right: number;
    width: number;
    onseek: (frame: number) => void;
  } = $props();

  const y = $derived(layout.events);
  const first = $derived(broken[0]);

  function namesOf(mark: ViolationMark): string {
    return series(
      mark.invariants.map(({ id, expected }) => (expected ? t().asThisScenarioShows(id) : id)),
    );
  }
</script>

{#if first !== undefined}
  <svg {width} height={layout.height} aria-hidden="true">
    <path class="since" d="M{first.x},{y + 10.5}H{right}" />
  </svg>
{/if}
{#each broken as mark (mark.frame)}
  <button
    type="button"
    aria-label={t().frameBroken(
      mark.frame,
      namesOf(mark),
      paragraph(mark.invariants.map(({ finding }) => finding)),
    )}
    style:left="{mark.x - 12}px"
    style:top="{y - 12}px"
    onclick={() => {
      onseek(mark.frame);
    }}
  >
    <svg viewBox="-12 -12 24 24" aria-hidden="true">
      <rect x="-7" y="-7" width="14" height="14" rx="2.5" />
      <path d="M-3.4,-3.4L3.4,3.4M3.4,-3.4L-3.4,3.4" />
    </svg>
    <span class="name" class:leftwards={mark.x > width / 2}
      >{t().here(namesOf(mark), mark.invariants.length > 1 ? t().break : t().breaks)}</span
    >
  </button>
{/each}

<style>
  svg {
    position: absolute;
    inset: 0 auto auto 0;
    pointer-events: none;
  }
  .since {
    stroke: var(--bad);
    stroke-width: 1.6;
  }
  button {
    position: absolute;
    width: 24px;
    height: 24px;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: 5px;
    background: none;
    cursor: pointer;
  }
  button svg {
    width: 24px;
    height: 24px;
  }
  rect {
    fill: var(--bad);
    stroke: var(--surface);
    stroke-width: 1.5;
  }
  path {
    fill: none;
    stroke: var(--surface);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .name {
    display: none;
    position: absolute;
    z-index: 1;
    bottom: 25px;
    left: 0;
    padding: 3px 8px;
    border: 1px solid var(--bad);
    border-radius: 5px;
    background: var(--bad-bg);
    color: var(--ink);
    font: 12px/1.3 var(--sans);
    white-space: nowrap;
  }
  .leftwards {
    left: auto;
    right: 0;
  }
  button:hover .name,
  button:focus-visible .name {
    display: block;
  }
  button:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 0;
  }
</style>
