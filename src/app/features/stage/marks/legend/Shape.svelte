<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../../messages/stage';
  import { epochLook } from '../../../../ui/layout/epoch-look';
  import type { MarkName } from '../../layout/kafka/legend';

  /** Samples of what is drawn in many places with the same strokes: outlines, rows, boxes. */
  const { name, patterns }: { name: MarkName; patterns: string } = $props();
</script>

{#if name === 'member'}
  <rect
    x="8"
    y="3"
    width="38"
    height="20"
    rx="6"
    fill="var(--isr)"
    stroke="var(--accent)"
    stroke-width="1.7"
  />
{:else if name === 'maximal'}
  <rect
    x="8"
    y="3"
    width="38"
    height="20"
    rx="6"
    fill="none"
    stroke="var(--accent)"
    stroke-width="1.6"
    stroke-dasharray="1.6 3.6"
    stroke-linecap="round"
  />
{:else if name === 'outside'}
  <rect
    x="8"
    y="3"
    width="38"
    height="20"
    rx="6"
    fill="var(--surface)"
    stroke="var(--ink3)"
    stroke-width="1.1"
    stroke-dasharray="5 4"
  />
{:else if name === 'parked'}
  <rect
    x="4"
    y="4"
    width="46"
    height="18"
    rx="5"
    fill="var(--surface)"
    stroke="var(--ink2)"
    stroke-width="1.1"
  />
  <text x="27" y="17" text-anchor="middle" font-size="11" fill="var(--ink)">2 · e0</text>
{:else if name === 'open'}
  <rect
    x="6"
    y="4"
    width="42"
    height="18"
    rx="4"
    fill="var(--isr)"
    stroke="var(--accent)"
    stroke-width="1.1"
  />
  <rect x="6" y="4" width="4.5" height="18" rx="2" fill={epochLook(1).fill} />
  <text x="15" y="17" font-size="11" font-weight="700" class="mono" fill="var(--ink)">4</text>
{:else if name === 'kept'}
  <text
    x="27"
    y="17"
    text-anchor="middle"
    font-size="12"
    font-weight="700"
    class="mono"
    fill="var(--ok)">✓ 2</text
  >
{:else if name === 'unsettled'}
  <rect x="6" y="4" width="42" height="18" fill="url(#{patterns}-tail)" />
  <text
    class="halo"
    x="27"
    y="17"
    text-anchor="middle"
    font-size="12"
    font-weight="700"
    fill="var(--ink)">…</text
  >
{:else if name === 'broken'}
  <rect x="6" y="4" width="42" height="18" fill="var(--bad-bg)" />
  <rect x="6" y="4" width="3.5" height="18" fill="var(--bad)" />
  <text x="28" y="17" text-anchor="middle" font-size="11" font-weight="700" fill="var(--bad)"
    >{t().lost2}</text
  >
{:else if name === 'lamp'}
  <circle cx="18" cy="13" r="4" fill="var(--ok)" />
  <rect x="31" y="8" width="10" height="10" fill="var(--bad)" />
  <path d="M33,10l6,6m0,-6l-6,6" stroke="var(--surface)" stroke-width="1.5" />
{/if}

<style>
  .halo {
    stroke: var(--surface);
    stroke-width: 3px;
    paint-order: stroke;
  }
</style>
