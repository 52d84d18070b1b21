<svelte:options namespace="svg" />

<script lang="ts">
  import type { LogEndMark } from '../layout/cells';

  interface Props {
    readonly mark: LogEndMark;
    readonly scale: number;
    readonly fontSize: number;
  }
  const { mark, scale, fontSize }: Props = $props();

  const bracket = $derived(
    `M${mark.x + 8 * scale},${mark.top}h${-8 * scale}V${mark.bottom}h${8 * scale}`,
  );
</script>

{#if !mark.hidden}
  <path d={bracket} fill="none" stroke="var(--ink2)" stroke-width={1.6 * scale} />
{/if}
{#each mark.lines as line, index (index)}
  <text x={mark.textX} y={line.y} font-size={fontSize} class="mono" fill="var(--ink2)"
    >{line.text}</text
  >
{/each}
