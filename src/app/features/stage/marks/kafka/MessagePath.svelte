<svelte:options namespace="svg" />

<script lang="ts">
  import { polyline } from '../../layout/arrow';
  import { hitAreaPath } from '../../layout/kafka/message-paths/hit-area';
  import type { MessagePathMark } from '../../layout/kafka/message-paths';
  import Arrow from '../Arrow.svelte';
  import Selectable from '../Selectable.svelte';

  interface Props {
    readonly mark: MessagePathMark;
    readonly scale: number;
    readonly selected: boolean;
    /** 0 for the first one: Up and Down lead on from there. */
    readonly tabindex: 0 | -1;
    readonly onselect: (message: number) => void;
    readonly onkey: (key: string, target: SVGGElement) => boolean;
  }
  const { mark, scale: k, selected, tabindex, onselect, onkey }: Props = $props();

  const isLink = $derived(mark.message === null);
  const bad = $derived(mark.look === 'refusal' || mark.look === 'cut' || mark.lost !== null);
  const colour = $derived(bad ? '--bad' : isLink ? '--ink3' : '--ink2');
</script>

{#snippet arrow()}
  <Arrow
    points={mark.done}
    {colour}
    width={(mark.look === 'request' ? 1.3 : 1.7) * k}
    hollow={mark.look === 'request'}
    dash={bad ? `${4 * k} ${3 * k}` : null}
  />
{/snippet}
{#if mark.message === null}
  <g role="img" aria-label={mark.label}>
    <title>{mark.label}</title>
    <path
      d={polyline(mark.way)}
      fill="none"
      stroke="var({colour})"
      stroke-width={1.2 * k}
      stroke-dasharray="{5 * k} {3 * k}"
      stroke-linejoin="round"
    />
    {@render arrow()}
  </g>
{:else}
  {@const { message, box } = mark}
  <Selectable
    label={mark.label}
    {box}
    rx={8 * k}
    scale={k}
    {tabindex}
    {selected}
    {onkey}
    onselect={() => {
      onselect(message);
    }}
  >
    <!-- Beside a bare title Svelte would make the path an HTML element. -->
    <path d={hitAreaPath(mark.reach, mark.done, k)} class="reach"><title>{mark.label}</title></path>
    {@render arrow()}
  </Selectable>
{/if}

<style>
  .reach {
    fill: transparent;
  }
  /* On a shared track its line runs over the heads of others. */
  .reach ~ :global(path) {
    pointer-events: none;
  }
</style>
