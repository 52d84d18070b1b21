<svelte:options namespace="svg" />

<script lang="ts">
  import type { ClientMark } from '../layout/client';
  import type { StageLayout } from '../layout/layout';
  import Arrow from './Arrow.svelte';
  import Pill from './Pill.svelte';

  const { mark, layout }: { mark: ClientMark; layout: StageLayout } = $props();

  const k = $derived(layout.scale);
  const { exchange } = $derived(mark);
  const requestColour = $derived(
    exchange.blocked ? '--bad' : exchange.sent === 'before' ? '--ink3' : '--ink2',
  );
  const answerColour = $derived(
    exchange.answer?.tone === 'ok' ? '--ok' : exchange.answer?.tone === 'bad' ? '--bad' : '--ink2',
  );
  const lost = $derived(exchange.sent === 'before' && exchange.answer?.tone === 'neutral');
  const dash = $derived(`${4 * k} ${3 * k}`);
</script>

<rect
  x={mark.box.x}
  y={mark.box.y}
  width={mark.box.width}
  height={mark.box.height}
  rx={8 * k}
  fill="var(--surface)"
  stroke="var(--line2)"
  stroke-width={k}
/>
<text
  x={mark.box.x + mark.box.width / 2}
  y={mark.box.y + mark.box.height / 2 + layout.font * 0.36}
  text-anchor="middle"
  font-size={layout.font}
  font-weight="700"
  fill="var(--ink)">{exchange.who}</text
>
<Arrow points={mark.request} colour={requestColour} width={1.8 * k} dash={lost ? dash : null} />
<Arrow points={mark.answer} colour={answerColour} width={1.6 * k} {dash} />
{#if mark.bar !== null}
  <path
    d="M{mark.bar.from.x},{mark.bar.from.y}V{mark.bar.to.y}"
    stroke="var(--bad)"
    stroke-width={5 * k}
    stroke-linecap="round"
  />
{/if}
{#if mark.parked !== null}
  <circle
    cx={mark.parked.x}
    cy={mark.parked.y}
    r={mark.parked.r}
    fill="var(--surface)"
    stroke="var(--ink2)"
    stroke-width={1.4 * k}
  />
  <text
    x={mark.parked.x}
    y={mark.parked.y + layout.font * 0.4}
    text-anchor="middle"
    font-size={layout.font * 1.1}
    font-weight="700"
    fill="var(--ink)">?</text
  >
{/if}
{#if mark.requestPill !== null}<Pill mark={mark.requestPill} />{/if}
{#if mark.answerPill !== null}<Pill mark={mark.answerPill} />{/if}
