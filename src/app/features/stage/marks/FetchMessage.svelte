<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../ui/layout/epoch-look';
  import type { FetchMark } from '../layout/fetch';
  import type { StageLayout } from '../layout/layout';
  import Arrow from './Arrow.svelte';
  import Pill from './Pill.svelte';

  const { mark, layout }: { mark: FetchMark; layout: StageLayout } = $props();

  const k = $derived(layout.scale);
  const refused = $derived(mark.refused);
  const look = $derived(mark.loadEpoch === null ? null : epochLook(mark.loadEpoch));
  const font = $derived((layout.compact ? 11 : 12) * k);
</script>

<g class="message">
  {#if mark.request !== null}
    <Arrow
      points={[mark.request.from, mark.request.to]}
      colour={refused ? '--bad' : '--ink2'}
      width={1.4 * k}
      hollow={!refused}
    />
    <text
      x={mark.requestWord.x}
      y={mark.requestWord.y}
      text-anchor={mark.requestWord.anchor}
      font-size={font}
      class="mono"
      fill="var(--ink2)">{mark.requestWord.text}</text
    >
  {/if}
  {#if mark.response !== null}
    <Arrow
      points={[mark.response.from, mark.response.to]}
      colour={refused ? '--bad' : '--ink2'}
      width={(refused ? 1.4 : 1.9) * k}
      dash={refused ? `${4 * k} ${3 * k}` : null}
    />
  {/if}
  {#if mark.bar !== null}
    <path
      d="M{mark.bar.from.x},{mark.bar.from.y}H{mark.bar.to.x}"
      stroke="var(--bad)"
      stroke-width={5 * k}
      stroke-linecap="round"
    />
  {/if}
  {#if mark.responseWord !== null}
    <text
      x={mark.responseWord.x}
      y={mark.responseWord.y}
      text-anchor={mark.responseWord.anchor}
      font-size={font}
      class="mono"
      fill="var(--ink2)">{mark.responseWord.text}</text
    >
  {/if}
  {#if mark.load !== null}
    {#if look === null}
      <Pill mark={mark.load} />
    {:else}
      <rect
        x={mark.load.box.x}
        y={mark.load.box.y}
        width={mark.load.box.width}
        height={mark.load.box.height}
        rx={3 * k}
        fill={look.fill}
      />
      <text
        x={mark.load.box.x + mark.load.box.width / 2}
        y={mark.load.box.y + mark.load.box.height / 2 + mark.load.font.size * 0.36}
        text-anchor="middle"
        font-size={mark.load.font.size}
        font-weight="700"
        class="mono"
        fill={look.onFill}>{mark.load.lines[0]}</text
      >
    {/if}
  {/if}
</g>

<style>
  .message {
    pointer-events: none;
  }
</style>
