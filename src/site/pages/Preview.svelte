<svelte:options namespace="svg" />

<script lang="ts">
  import { Stage } from '#app/drawing/index';
  import type { Moment } from '#app/run/moment';
  import PreviewFrame from './PreviewFrame.svelte';

  /** A lesson's preview. */
  interface Props {
    readonly moment: Moment;
    readonly label: string;
    readonly heading: string;
  }
  const { moment, label, heading }: Props = $props();
</script>

<PreviewFrame {label} {heading}>
  {#snippet children(size)}<Stage {moment} {...size} />{/snippet}
</PreviewFrame>
