<svelte:options namespace="svg" />

<script lang="ts">
  import t from '#texts/space-time';
  import type { Selection } from '#sim/core/model';
  import type { ProduceMark } from '../layout/produce-requests';
  import Pick from './Pick.svelte';

  interface Props {
    readonly marks: readonly ProduceMark[];
    readonly scale: number;
    readonly index: number;
    readonly patterns: string;
    readonly selection: Selection;
    readonly onpick: (selection: Selection, frame: number) => void;
  }
  const { marks, scale: k, index, patterns, selection, onpick }: Props = $props();
</script>

{#each
  marks as { request, sentFrame, settledFrame, turnFrames, bar, title, name, outcome, y } (request)
}
  {const isOpen = $derived(settledFrame === null || settledFrame > index)}
  {const isLost = $derived(turnFrames.findLastIndex((frame) => frame <= index) % 2 === 0)}
  {const later = $derived(sentFrame > index)}
  {const result = $derived(isLost ? outcome?.lostText : outcome?.text)}
  <Pick
    label={t().requestName(title, isOpen ? '' : (result ?? ''))}
    shown={isOpen ? result : undefined}
    box={bar}
    reached={sentFrame === index || settledFrame === index}
    selected={selection.kind === 'request' && selection.request === request}
    onpick={() => {
      onpick({ kind: 'request', request }, Math.max(sentFrame, later ? sentFrame : index));
    }}
  >
    <rect
      x={bar.x}
      y={bar.y}
      width={bar.width}
      height={bar.height}
      rx={4 * k}
      fill={later ? 'var(--card)' : `url(#${patterns}-tail)`}
      stroke="var(--ink2)"
      stroke-dasharray={later ? `${3 * k} ${2 * k}` : null}
    />
    {#if name !== null}
      <text
        x={name.x}
        y={y + 4 * k}
        font-size={11 * k}
        stroke="var(--stage)"
        stroke-width={6 * k}
        fill="var(--ink)"
      >
        <!-- The space keeps the name and the result apart as text. -->
        {`${name.text} `}
      </text>
    {/if}
    {#if outcome !== null}
      <text
        x={outcome.x}
        y={y + 4 * k}
        font-size={11 * k}
        font-weight={isOpen ? 400 : 600}
        stroke="var(--stage)"
        stroke-width={4 * k}
        fill="var(--{isOpen ? 'ink2' : isLost ? 'bad' : outcome.tone})"
      >
        {result}
      </text>
    {/if}
  </Pick>
{/each}

<style>
  text {
    paint-order: stroke;
    stroke-linejoin: round;
  }
</style>
