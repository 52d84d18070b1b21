<svelte:options namespace="svg" />

<script lang="ts">
  import { Stage } from '#app/drawing/index';
  import type { Moment } from '#app/run/moment';
  import type { Internal } from '#core/internals';
  import PreviewFrame from './PreviewFrame.svelte';

  /** A lesson's preview. */
  interface Props {
    readonly moment: Moment;
    readonly internals: readonly Internal[];
    readonly label: string;
    readonly heading: string;
  }
  const { moment, internals, label, heading }: Props = $props();
</script>

<PreviewFrame {label} {heading}>
  {#snippet children(size)}<Stage {moment} {...size} />{/snippet}
</PreviewFrame>
