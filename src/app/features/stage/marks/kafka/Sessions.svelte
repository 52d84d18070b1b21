<svelte:options namespace="svg" />

<script lang="ts">
  import type { SessionRow } from '../../layout/kafka/sessions';
  import type { FocusTarget } from '../../layout/kafka/focus';
  import Field from './Field.svelte';
  import SessionBar from './SessionBar.svelte';

  interface Props {
    readonly rows: readonly SessionRow[];
    readonly scale: number;
    readonly font: number;
    readonly patterns: string;
    readonly focus: readonly FocusTarget[];
  }
  const { rows, scale: k, font, patterns, focus }: Props = $props();
</script>

{#each rows as row (row.brokerId)}
  {#if focus.some((each) => each.kind === 'session' && each.broker === row.brokerId)}
    <Field box={row.box} scale={0.5 * k} />
  {/if}
  <text x={row.numberX} y={row.y} font-size={font} font-weight="700" fill="var(--ink)"
    >{row.brokerId}</text
  >
  {#if row.times !== null}
    <text x={row.times.x} y={row.y} font-size={font} class="mono" fill="var(--ink2)"
      >{row.times.text}</text
    >
  {/if}
  <text
    x={row.wordX}
    y={row.y}
    font-size={font}
    font-weight={row.fenced ? 700 : 400}
    fill="var({row.fenced ? '--bad' : '--ink2'})">{row.word}</text
  >
  <SessionBar bar={row.bar} left={row.left} scale={k} {patterns} />
  <text x={row.textX} y={row.y} text-anchor="end" font-size={font} class="mono" fill="var(--ink)"
    >{row.text}</text
  >
{/each}
