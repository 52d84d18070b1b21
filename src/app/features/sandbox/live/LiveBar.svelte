<script lang="ts">
  import { EXPERIMENTS, obstacleTo } from '../../../../core/experiment';
  import { scoreboardOf } from '../../../../core/scoreboard-of';
  import { modelOf } from '../../../../models';
  import {
    problemText,
    resolveProducerSettings,
  } from '../../../../models/kafka/commands/client-settings';
  import type { RunInfo } from '../../../../worker/protocol';
  import { getRunContext } from '../../../run/context';
  import { callItem, type MenuItem } from '../menu-item';
  import MenuButton from '../MenuButton.svelte';
  import { liveSandbox as t } from '../messages/live-sandbox';
  import { sandboxBar } from '../messages/sandbox-bar';
  import SandboxBar from '../SandboxBar.svelte';
  import Conclusion from './Conclusion.svelte';
  import ReplayWith from './ReplayWith.svelte';
  import Scoreboard from './Scoreboard.svelte';
  import { currentConfig, settingsOf, type Cluster, type Setting } from './settings';
  import SettingsDialog from './SettingsDialog.svelte';

  /** The settings, experiments and scoreboard of a cluster that runs by itself. */
  const { run }: { run: RunInfo } = $props();
  const { session, commands, runs, notify } = getRunContext();
  const frame = $derived(session.moment?.frame);
  const view = $derived(frame?.view);
  const scoreboard = $derived(
    frame === undefined ? null : scoreboardOf(frame.view, frame.produceRequests),
  );
  const settings = $derived(view === undefined ? [] : settingsOf(run, view));
  let showsSettings = $state(false);

  function start({ modelId, config }: Cluster): void {
    const title = sandboxBar().newRunTitle(modelOf(modelId).name);
    void runs.startLive(modelId, config, { scenarioId: null, title });
  }

  function startFresh(): void {
    if (view !== undefined) start({ modelId: run.modelId, config: currentConfig(run, view) });
  }

  function apply({ isCurrent, change }: Setting['choices'][number]): void {
    if (isCurrent) return;
    if (typeof change === 'function') {
      start(change());
      return;
    }
    const resolved = resolveProducerSettings(
      change.type === 'configureProducer' ? (change.config ?? {}) : {},
    );
    if ('problem' in resolved) notify(problemText(resolved.problem));
    else commands.perform(change);
  }

  function choiceItems({ choices }: Setting): readonly MenuItem[] {
    return choices.map((choice) =>
      callItem(choice.isCurrent ? t().currentChoice(choice.label) : choice.label, () => {
        apply(choice);
      }),
    );
  }

  function experimentItems(): readonly MenuItem[] {
    return EXPERIMENTS.map((experiment) => {
      const obstacle = view === undefined ? null : obstacleTo(experiment, view);
      return {
        ...callItem(t()[experiment], () => {
          commands.runExperiment(experiment);
        }),
        description: t()[`${experiment}Description`],
        unavailable: obstacle === null ? undefined : t()[obstacle],
      };
    });
  }
</script>

{#if view !== undefined}
  <div class="settings" role="group" aria-label={t().settings} data-testid="settings-bar">
    {#each settings as setting (setting.id)}
      <MenuButton label={setting.label} title={setting.title} items={() => choiceItems(setting)} />
    {/each}
    <button type="button" onclick={() => (showsSettings = true)}>{t().allSettings}</button>
  </div>
  {#if scoreboard === null}
    <SandboxBar {run} />
  {:else}
    <SandboxBar {run} onrestart={startFresh}>
      {#snippet actions()}
        <MenuButton
          label={t().experiments}
          title={t().experiments}
          items={experimentItems}
          isPrimary
        />
        <ReplayWith {run} {view} />
      {/snippet}
      {#snippet status()}<Scoreboard {scoreboard} />{/snippet}
    </SandboxBar>
  {/if}
  <div role="status">
    <Conclusion runId={run.runId} />
    {#if run.live.isFull && session.index >= run.endsFrom}
      <p class="full">
        {t().runIsFull}
        <button type="button" class="primary" onclick={startFresh}>{sandboxBar().startFresh}</button
        >
      </p>
    {/if}
  </div>
  {#if showsSettings}
    <SettingsDialog {run} {view} onclose={() => (showsSettings = false)} />
  {/if}
{/if}

<style>
  .settings,
  .full {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 6px;
  }
  .settings {
    margin-bottom: 6px;
  }
  .full {
    margin: 6px 0 0;
    padding: 4px 10px;
    border-radius: 7px;
    background: var(--warn-bg);
  }
  button {
    font-size: 14px;
  }
  /* Under the stage, the scoreboard comes first. */
  @media (width < 1024px) {
    .settings {
      order: 1;
      margin: 10px 0 0;
    }
  }
</style>
