<script lang="ts">
  import { figureWording } from '#present/figure-wording';
  import t from '#texts/cards';
  import type { Moment } from '../../run/moment';
  import { Stage } from '../../drawing';
  import { tileValue } from '../metrics/layout/tile-text';
  import type { ChartedTry } from '../try-it/figure-data';
  import TryFigure from '../try-it/TryFigure.svelte';
  import { slideLayout } from './layout/slide';
  import { PROJECTOR_STAGE } from '#present/layout/audience-view';

  /** One frame as a single SVG that scales to its container. It is only a picture, so nothing in it takes the focus. */
  interface Props {
    readonly moment: Moment;
    readonly charted: ChartedTry | null;
    readonly scenarioId: string | null;
    readonly caption: string | null;
    readonly theme: 'light' | 'dark';
    /** The picture's accessible name. */
    readonly description: string;
  }
  const { moment, charted, scenarioId, caption, theme, description }: Props = $props();
  const metrics = $derived(moment.frame.tiles.map((tile) => t().field(tile.name, tileValue(tile))));
  const { width, height, lines } = $derived(slideLayout(caption, metrics));
</script>

<div role="img" aria-label={description} data-theme={theme}>
  <div inert>
    <svg viewBox="0 0 {width} {height}" style:aspect-ratio={width / height}>
      <rect {width} {height} fill="var(--stage)" />
      {#if charted === null}
        <Stage {moment} {...PROJECTOR_STAGE} {...figureWording(scenarioId)} />
      {:else}
        <TryFigure {...charted} {moment} />
      {/if}
      {#if caption !== null}
        <rect
          y={PROJECTOR_STAGE.height}
          {width}
          height={height - PROJECTOR_STAGE.height}
          fill="var(--card)"
        />
        <path d="M0 {PROJECTOR_STAGE.height}h{width}" stroke="var(--line)" />
      {/if}
      {#each lines as { text, x, y, size, isHeadline }, index (index)}
        <text
          {x}
          {y}
          font-size={size}
          font-weight={isHeadline ? 600 : 400}
          fill="var(--{isHeadline ? 'ink' : 'ink2'})"
        >
          {text}
        </text>
      {/each}
    </svg>
  </div>
</div>

<style>
  svg {
    display: block;
    box-sizing: border-box;
    width: 100%;
    border: 1px solid var(--socket);
    border-radius: var(--radius-m);
    /* Where Inter is missing, Arial has the closest widths. */
    font-family: Inter, 'isrscope marks', Arial, sans-serif;
    text-rendering: geometricPrecision;
    forced-color-adjust: none;
  }
</style>
