<svelte:options namespace="svg" />

<script lang="ts">
  import { pillBaseline, type PillMark, type Tone } from '../layout/pill';

  const { mark }: { mark: PillMark } = $props();

  const LOOKS: Readonly<Record<Tone, { fill: string; stroke: string; ink: string }>> = {
    accent: { fill: '--accent', stroke: '--accent', ink: '--on-accent' },
    outline: { fill: '--surface', stroke: '--accent', ink: '--accent' },
    plain: { fill: '--surface', stroke: '--accent', ink: '--ink' },
    neutral: { fill: '--surface', stroke: '--ink3', ink: '--ink' },
    bad: { fill: '--bad-bg', stroke: '--bad', ink: '--bad' },
    ok: { fill: '--ok-bg', stroke: '--ok', ink: '--ok' },
  };
  const look = $derived(LOOKS[mark.tone]);
  const unit = $derived(mark.font.size / 12);
</script>

<g>
  {#if mark.title !== null}<title>{mark.title}</title>{/if}
  <rect
    x={mark.box.x}
    y={mark.box.y}
    width={mark.box.width}
    height={mark.box.height}
    rx={mark.rx}
    fill="var({look.fill})"
    stroke="var({look.stroke})"
    stroke-width={1.1 * unit}
    stroke-dasharray={mark.dashed ? `${2 * unit} ${3 * unit}` : null}
  />
  {#each mark.lines as line, index (index)}
    <text
      x={mark.box.x + mark.box.width / 2}
      y={pillBaseline(mark, index)}
      text-anchor="middle"
      font-size={mark.font.size}
      font-weight={mark.font.bold === true ? 700 : 400}
      class:mono={mark.font.mono}
      fill="var({look.ink})">{line}</text
    >
  {/each}
</g>

<style>
  text {
    pointer-events: none;
  }
</style>
