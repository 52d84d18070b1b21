<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Page } from './page.svelte';
  import type { Overview, RunInfo } from '../../worker/protocol';
  import RunTimeline from '../features/timeline/RunTimeline.svelte';
  import ViewSwitch from './ViewSwitch.svelte';

  interface Props {
    readonly page: Page;
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly phone: boolean;
    /** Where one is, in words. */
    readonly label: string;
    /** Frames that space-time shows. */
    readonly shown: { readonly from: number; readonly to: number } | null;
    /** What comes next, beside the clock. */
    readonly ahead?: Snippet | undefined;
  }
  const { page, run, overview, width, phone, label, shown, ahead }: Props = $props();
  const { controls } = $derived(page);
</script>

<div class="views"><ViewSwitch {controls} /></div>
<RunTimeline
  {page}
  {run}
  {overview}
  {width}
  {phone}
  {label}
  shown={controls.view === 'space-time' ? shown : null}
  {ahead}
/>

<style>
  /* Beside the transport, above the tracks. */
  .views {
    position: absolute;
    z-index: 2;
    top: 3px;
    right: 36px;
  }
  /* The timeline's first row ends before the switch. */
  .views + :global(*) {
    --beside-head: 150px;
  }
  @media (width < 1024px) {
    .views {
      position: static;
      padding: 4px 12px;
    }
  }
</style>
