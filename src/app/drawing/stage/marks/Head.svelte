<svelte:options namespace="svg" />

<script lang="ts">
  import { textWidth } from '../../../ui/layout/text';
  import type { Head } from '../layout/head';
  import Icon from './Icon.svelte';
  import Texts from './Texts.svelte';

  interface Props {
    readonly head: Head;
    readonly brokerId: number;
    readonly leads?: boolean;
    readonly down: boolean;
  }
  const { head, brokerId, leads = false, down }: Props = $props();

  const { badge, sign } = $derived(head);
  const isFilled = $derived(leads && sign === null);
  const size = $derived(Math.max(14, badge.size));
  /** Whether the broker's id fits in its badge. If not, the broker's name still shows the id. */
  const hasNumber = $derived(textWidth(`${brokerId}`, { size, mono: true }) < 2 * badge.size);
</script>

<circle
  cx={badge.x}
  cy={badge.y}
  r={badge.size}
  fill="var(--{isFilled ? 'accent' : 'card'})"
  stroke="var(--{isFilled ? 'accent' : sign === 'pause' ? 'warn' : down ? 'ink3' : 'ink'})"
  stroke-width={badge.size > 15 ? 2 : 1.5}
/>
{#if sign !== null}
  <Icon name={sign} x={badge.x} y={badge.y} size={badge.size / 11.5} />
{:else if hasNumber}
  <text
    x={badge.x}
    y={badge.y + size * 0.36}
    font-size={size}
    font-weight="700"
    text-anchor="middle"
    fill="var(--{isFilled ? 'on-accent' : 'ink'})"
  >
    {brokerId}
  </text>
{/if}
<Texts texts={head.texts} />
