<svelte:options namespace="svg" />

<script lang="ts">
  import { ringPath } from '../layout/ring';
  import type { LagMark } from '../layout/lag';

  interface Props {
    readonly circle: { readonly x: number; readonly y: number; readonly r: number };
    /** Null for the leader: a filled disc. */
    readonly lag: LagMark | null;
    readonly scale: number;
    readonly stopped: boolean;
  }
  const { circle, lag, scale, stopped }: Props = $props();

  const width = $derived(4 * scale);
  const passed = $derived(ringPath(circle.r, lag?.fraction ?? 0));
  const badge = $derived({ x: circle.x + circle.r * 0.8, y: circle.y - circle.r * 0.8 });
  const arm = $derived(3 * scale);
</script>

{#if lag === null && !stopped}
  <circle
    cx={circle.x}
    cy={circle.y}
    r={circle.r}
    fill="var(--accent)"
    stroke="var(--accent)"
    stroke-width={width}
  />
{:else}
  <circle
    cx={circle.x}
    cy={circle.y}
    r={circle.r}
    fill="none"
    stroke="var(--ring, var(--line2))"
    stroke-width={stopped ? 1.5 * scale : width}
    stroke-dasharray={stopped || lag?.fraction === null ? `${3 * scale} ${3 * scale}` : null}
  />
  {#if !stopped && lag !== null}
    <path
      d={passed}
      transform="translate({circle.x},{circle.y})"
      fill="none"
      stroke="var({lag.late ? '--bad' : '--ok'})"
      stroke-width={width}
    />
  {/if}
  {#if stopped || lag?.late === true}
    <circle cx={badge.x} cy={badge.y} r={6.5 * scale} fill="var({stopped ? '--ink2' : '--bad'})" />
    <path
      d="M{badge.x - arm},{badge.y - arm}l{2 * arm},{2 * arm}m0,{-2 * arm}l{-2 * arm},{2 * arm}"
      stroke="var(--surface)"
      stroke-width={1.8 * scale}
    />
  {/if}
{/if}
