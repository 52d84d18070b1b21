<script lang="ts">
  import { scoreboardOf, showsScoreboard } from '#core/scoreboard-of';
  import { modelOf } from '#models/index';
  import { problemText, resolveProducerSettings } from '#models/kafka/commands/client-settings';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../../run/context';
  import { shownFrame } from '../../../run/motion';
  import { keepFocus } from '../../../ui/keep-focus';
  import { discoveryItem } from '../discovery-item';
  import { callItem, submenu, type MenuItem } from '../menu-item';
  import MenuButton from '../MenuButton.svelte';
  import { liveSandbox as t } from '../messages/live-sandbox';
  import { sandboxBar } from '../messages/sandbox-bar';
  import ExperimentsMenu from './ExperimentsMenu.svelte';
  import Scoreboard from './Scoreboard.svelte';
  import { currentConfig, type Cluster } from './current-config';
  import type { Setting } from './setting';
  import { settingsOf } from './settings';
  import SettingsDialog from './SettingsDialog.svelte';
  import { replaceRun } from './replace-run';

  /** The settings, experiments and scoreboard of a cluster that runs by itself. */
  const { run }: { run: RunInfo } = $props();
  const context = getRunContext();
  const { session, commands, notify } = context;
  const frame = $derived(session.moment === null ? undefined : shownFrame(session.moment));
  const scoreboard = $derived(
    frame === undefined || !showsScoreboard(frame.view)
      ? null
      : (frame.cluster?.scoreboard ?? scoreboardOf(frame.view, frame.produceRequests)),
  );
  const settings = $derived(frame === undefined ? [] : settingsOf(run, frame));
  /** The two settings that decide most outcomes have buttons of their own. MiniKafka's calls take their place. */
  const featured = $derived(
    run.capabilities.network
      ? ['acks', 'minIsr'].flatMap((id) => settings.find((setting) => setting.id === id) ?? [])
      : [],
  );
  const calls = $derived([
    ['produce', sandboxBar().produce],
    ['fetchFollowers', sandboxBar().fetchRound],
    ['advanceClock', sandboxBar().advanceClock],
  ] as const);
  let showsSettings = $state(false);

  function start({ modelId, config }: Cluster): void {
    const title = sandboxBar().newRunTitle(modelOf(modelId).name);
    void replaceRun(context, modelId, config, { scenarioId: null, title });
  }

  function startFresh(): void {
    if (frame !== undefined) start({ modelId: run.modelId, config: currentConfig(run, frame) });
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
    return choices.map((choice) => ({
      ...callItem(choice.isCurrent ? t().currentChoice(choice.label) : choice.label, () => {
        apply(choice);
      }),
      ...(choice.description !== undefined && { description: choice.description }),
    }));
  }

  function settingItems(): readonly MenuItem[] {
    return [
      ...settings
        .filter((setting) => !featured.includes(setting))
        .map((setting) => ({
          ...submenu(setting.label, choiceItems(setting)),
          ...(setting.choices.every(({ change }) => typeof change === 'function') && {
            description: t().startsNewCluster,
          }),
        })),
      discoveryItem(context.story),
      callItem(t().allSettings, () => (showsSettings = true)),
      callItem(sandboxBar().startFresh, startFresh),
    ];
  }
</script>

{#if frame !== undefined}
  {@const { view } = frame}
  <section
    class="inline"
    aria-label={sandboxBar().sandbox}
    data-testid="sandbox-bar"
    tabindex="-1"
    {@attach keepFocus}
  >
    <div class="menus">
      <ExperimentsMenu {run} {frame} />
      {#each featured as setting (setting.id)}
        <MenuButton
          label={setting.label}
          title={setting.title}
          items={() => choiceItems(setting)}
        />
      {/each}
      {#each run.capabilities.network ? [] : calls as [type, label] (type)}
        <button
          type="button"
          onclick={() => {
            commands.choose(type);
          }}
        >
          {label}
        </button>
      {/each}
      <MenuButton label={t().settings} title={t().settings} items={settingItems} />
    </div>
    {#if scoreboard !== null}<Scoreboard
        {scoreboard}
        stuckMs={(frame.cluster ?? frame).stuckMs}
        {view}
      />{/if}
  </section>
  <div role="status">
    {#if run.live.isFull && session.index >= run.endsFrom}
      <p class="full callout inline">
        {t().runIsFull}
        <button type="button" class="primary" onclick={startFresh}>
          {sandboxBar().startFresh}
        </button>
      </p>
    {/if}
  </div>
  {#if showsSettings}
    <SettingsDialog {run} {frame} onclose={() => (showsSettings = false)} />
  {/if}
{/if}

<style>
  .full {
    margin-top: var(--space-1);
    padding-block: var(--space-1);
  }
  .menus {
    display: contents;
  }
  section {
    gap: var(--space-1);
  }
  /* A phone has room for one row. The padding is for the focus ring. */
  @media (width < 700px) {
    .menus {
      display: flex;
      gap: var(--space-1);
      margin: calc(-1 * var(--space-1)) calc(-1 * var(--space-3));
      padding: var(--space-1) var(--space-3);
      overflow-x: auto;
    }
    .menus > :global(button) {
      flex: none;
    }
  }
</style>
