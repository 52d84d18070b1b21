<svelte:options namespace="svg" />

<script lang="ts">
  import type { Selection } from '#sim/core/model';
  import type { HeadMark } from '../layout/heads';
  import Crown from './Crown.svelte';
  import Pick from './Pick.svelte';

  interface Props {
    readonly heads: readonly HeadMark[];
    readonly scale: number;
    readonly turned: boolean;
    readonly selection: Selection;
    readonly onpick: (selection: Selection) => void;
  }
  const { heads, scale: k, turned, selection, onpick }: Props = $props();
</script>

{#snippet face(head: HeadMark)}
  {#if head.disc !== null}
    {const { x, y, r } = $derived(head.disc)}
    <circle
      cx={x}
      cy={y}
      {r}
      fill="var({head.crown === 'leads' ? '--accent' : '--card'})"
      stroke="var({head.crown === 'leads' ? '--accent' : '--ink2'})"
      stroke-width={1.6 * k}
    />
    <text
      {x}
      y={y + 4.6 * k}
      text-anchor="middle"
      font-size={13 * k}
      font-weight="700"
      fill="var({head.crown === 'leads' ? '--on-accent' : '--ink'})"
    >
      {head.node}
    </text>
    {#if head.crown !== null}
      <Crown
        foot={{ x: x - 7 * k, y: y - 14.5 * k }}
        scale={k}
        hollow={head.crown === 'believes'}
      />
    {/if}
  {/if}
  {#if head.state !== null}
    <text x={head.state.x} y={head.state.y} font-size={11 * k} fill="var(--ink2)">
      {head.state.text}
    </text>
  {/if}
{/snippet}

{#snippet name(head: HeadMark)}
  {#if !(turned && head.disc !== null)}
    <text
      x={head.name.x}
      y={head.name.y}
      text-anchor={head.name.anchor}
      font-size={(turned ? 11 : 12) * k}
      font-weight="600"
      fill="var(--ink)"
    >
      {head.name.text}
    </text>
  {/if}
{/snippet}

{#each heads as head (head.node)}
  {const { node } = $derived(head)}
  {#if typeof node === 'number'}
    <!-- The button's name already has the broker's number and state. -->
    <g aria-hidden="true">{@render face(head)}</g>
    <Pick
      label={head.label}
      box={head.box}
      reached
      selected={selection.kind === 'broker' && selection.broker === node}
      onpick={() => {
        onpick({ kind: 'broker', broker: node });
      }}
    >
      <rect
        x={head.box.x}
        y={head.box.y}
        width={head.box.width}
        height={head.box.height}
        fill="transparent"
      />
      {@render name(head)}
    </Pick>
  {:else}
    {@render name(head)}
    {@render face(head)}
    {@render face(head)}
  {/if}
{/each}
