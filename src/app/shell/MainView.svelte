<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import type { Moment } from '../run/moment';
  import Stage from '../features/stage/Stage.svelte';
  import type { Page } from './page.svelte';
  import type { RunInfo } from '../../worker/protocol';

  interface Props {
    readonly page: Page;
    readonly run: RunInfo;
    readonly moment: Moment;
    readonly width: number;
    readonly height: number;
    readonly phone: boolean;
    readonly onshown: (shown: { readonly from: number; readonly to: number } | null) => void;
  }
  const { page, run, moment, width, height, phone, onshown }: Props = $props();
</script>

{#if page.controls.view === 'space-time'}
  {#await import('../features/space-time/SpaceTimeView.svelte') then { default: SpaceTimeView }}
    <SpaceTimeView {page} {run} {width} {height} {phone} {onshown} />
  {:catch}
    <p role="alert">{t().spaceTimeCouldNot}</p>
  {/await}
{:else}
  <Stage
    {moment}
    {width}
    {height}
    {phone}
    selection={page.session.selection}
    onselect={page.select}
    onwindow={page.session.holdWindow}
  />
{/if}
