<script lang="ts">
  import t from '#texts/live-sandbox';
  import { sandboxTitle } from '../../sandbox/new-sandbox';
  import { compact } from '../../ui/compact';
  import { investigate } from '../chunks';
  import SideColumn from '../SideColumn.svelte';
  import type { ScreenProps } from './screen-props';

  /** A run of the user's own: its scoreboard, its story and one goal. */
  const { run, inspector, progress }: ScreenProps<'sandbox'> = $props();
  const parts = $derived(investigate.module);
  const hasOwnTitle = $derived(run.title !== sandboxTitle(run.modelId, run.config));
</script>

<SideColumn {run} {inspector} alerts={'clients' in run.config ? 'invariants' : 'all'}>
  {#snippet head()}
    <p>
      <span data-testid="run-model">{run.modelTitle}</span>
      · {t().brokers(run.config.brokers.length)} ·
      {#if parts !== null}<parts.SettingsButton {run} />{/if}
    </p>
    <!-- A compact window has the title and the scoreboard in its top bar. -->
    {#if !compact.current}
      <h1 class={{ 'visually-hidden': !hasOwnTitle }} data-testid="title" title={run.title}>
        {run.title}
      </h1>
      <div>
        {#if parts !== null}<parts.Scoreboard />{/if}
      </div>
    {/if}
    {#if parts !== null}<parts.Branches {run} />{/if}
  {/snippet}
  {#snippet request()}
    <!-- A small stage shows a broker's controls only once it is tapped. -->
    {#if compact.current && run.isEphemeral}<p class="tap">{t().tapToAct}</p>{/if}
    {#if parts !== null}
      <parts.FullNotice {run} />
      <parts.Goal {run} met={progress.metGoals} />
    {/if}
  {/snippet}
</SideColumn>

<style>
  p {
    min-height: 24px;
    color: var(--ink2);
    font-size: var(--text-xs);
    font-weight: 600;
    line-height: 24px;
  }
  .tap {
    min-height: 0;
    padding-bottom: 2px;
    line-height: 1.2;
    color: var(--accent);
  }
  h1 {
    overflow: hidden;
    font-size: var(--text-m);
    letter-spacing: 0;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* The tabs stay in place when the scoreboard has loaded. */
  div {
    min-height: 50px;
  }
</style>
