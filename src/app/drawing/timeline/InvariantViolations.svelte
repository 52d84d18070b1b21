<script lang="ts">
  import { paragraph, series } from '#i18n/words';
  import type { ViolationMark } from './layout/marks';
  import t from '#texts/timeline';

  /** A button at each frame that first violates an invariant, and a red line to `right` from the first that is no known gap in Kafka. */
  interface Props {
    readonly violations: readonly ViolationMark[];
    readonly isKnownGap: (mark: ViolationMark) => boolean;
    readonly right: number;
    readonly width: number;
    readonly onseek: (frame: number) => void;
  }
  const { violations, isKnownGap, right, width, onseek }: Props = $props();

  const first = $derived(violations.find((mark) => !isKnownGap(mark)));
</script>

{#if first !== undefined}
  <div class="since" style:left="{first.x}px" style:width="{right - first.x}px"></div>
{/if}
{#each violations as mark (mark.frame)}
  {const { frame, x, invariants } = $derived(mark)}
  {const isGap = $derived(isKnownGap(mark))}
  {const names = $derived(
    series([
      ...new Set(invariants.map(({ id, expected }) => (expected ? t().expectedViolation(id) : id))),
    ]),
  )}
  <button
    type="button"
    class={{ gap: isGap }}
    aria-label={t().violationButton(
      frame,
      names,
      paragraph(invariants.map(({ finding }) => finding)),
    )}
    style:left="{x - 12}px"
    onclick={() => {
      onseek(frame);
    }}
  >
    <svg viewBox="-12 -8 24 24" aria-hidden="true">
      <rect x="-7" y="-7" width="14" height="14" rx="2.5" />
      <path d="M-3.4,-3.4L3.4,3.4M3.4,-3.4L-3.4,3.4" />
    </svg>
    <span class={['name', { leftwards: x > width / 2 }]}>
      {isGap ? t().knownGapTooltip : t().violationTooltip(names)}
    </span>
  </button>
{/each}

<style>
  .since {
    position: absolute;
    top: 7px;
    border-top: 2px solid var(--bad);
  }
  button {
    position: absolute;
    z-index: 2;
    top: 0;
    width: 24px;
    height: 24px;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    cursor: pointer;
  }
  svg {
    display: block;
    width: 24px;
    height: 24px;
  }
  rect {
    fill: var(--bad);
    stroke: var(--card);
    stroke-width: 1.5;
  }
  path {
    fill: none;
    stroke: var(--card);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .name {
    display: none;
    position: absolute;
    z-index: 1;
    top: 25px;
    left: 0;
    padding: 3px var(--space-2);
    border: 1px solid var(--bad);
    border-radius: var(--radius-s);
    background: var(--bad-bg);
    color: var(--ink);
    font: var(--text-xs)/1.3 var(--sans);
    white-space: nowrap;
  }
  .gap {
    --bad: var(--warn);
    --bad-bg: var(--warn-bg);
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
    outline-offset: -2px;
  }
</style>
