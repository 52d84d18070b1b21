<script lang="ts">
  import { capitalized } from '#i18n/words';
  import { commandName, modelOf } from '#models/index';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { keepFocus } from '../../ui/keep-focus';
  import { quickCommands } from './command-groups';
  import { discoveryItem } from './discovery-item';
  import { callItem, commandItem, formItem, type MenuItem } from './menu-item';
  import MenuButton from './MenuButton.svelte';
  import { sandboxBar as t } from './messages/sandbox-bar';
  import OutcomeLine from './OutcomeLine.svelte';
  import { RUN_LIMIT_MS } from '#core/limits';

  /** The controls of a run of one's own that does not play by itself, such as a branch of a lesson. */
  const { run }: { run: RunInfo } = $props();
  const { session, commands, runs, story } = getRunContext();

  /** With a network, a command only sends a message, and its result appears when the clock runs. */
  const hasNetwork = $derived(modelOf(run.modelId).capabilities.network);
  const hint = $derived(
    commands.continues ? (hasNetwork ? t().clockHint : t().actHint) : t().branchHint,
  );

  function clockItems(): readonly MenuItem[] {
    const conditions = [
      [t().untilIsrChange, 'isrChange'],
      [t().untilLeaderChange, 'leaderChange'],
      [t().untilHighWatermark, 'highWatermark'],
      [t().untilSettled, 'settled'],
    ] as const;
    return [
      callItem(t().untilNextEvent, () => {
        commands.runClock(null);
      }),
      commandItem(t().runShort, { type: 'advanceClock', ms: 100 }),
      ...conditions.map(([label, kind]) =>
        commandItem(label, { type: 'runUntil', until: { kind }, limitMs: RUN_LIMIT_MS }),
      ),
      formItem(t().untilCustom, 'runUntil'),
    ];
  }

  function moreItems(): readonly MenuItem[] {
    const hasButton = ['produce', 'fetchFollowers', 'advanceClock'];
    return [
      ...quickCommands(run.modelId)
        .filter((type) => !hasButton.includes(type))
        .map((type) => {
          const label = capitalized(commandName(type));
          return type === 'refreshIsr' ? commandItem(label, { type }) : formItem(`${label}…`, type);
        }),
      callItem(t().allCommands, () => {
        commands.choose(null);
      }),
      discoveryItem(story),
      ...(session.catalogue?.models ?? []).map(({ id, name }) =>
        callItem(t().newRun(name), () => {
          const title = t().newRunTitle(name);
          runs.create(id, modelOf(id).defaultConfig, { scenarioId: null, title });
        }),
      ),
    ];
  }
</script>

{#snippet formButton(label: string, type: 'produce' | 'fetchFollowers' | 'advanceClock')}
  <button
    type="button"
    onclick={() => {
      commands.choose(type);
    }}
  >
    {label}
  </button>
{/snippet}

{#snippet historyButton(which: 'undo' | 'redo', keys: string)}
  {@const name = run[which]}
  {@const label = name === null ? t()[which] : t()[`${which}Command`](name)}
  <button
    type="button"
    aria-label={label}
    aria-disabled={name === null}
    title="{label} ({keys})"
    onclick={() => {
      if (name !== null) commands.undoOrRedo(which);
    }}
  >
    {t()[which]}
  </button>
{/snippet}

<section
  class="inline"
  aria-label={t().sandbox}
  data-testid="sandbox-bar"
  tabindex="-1"
  {@attach keepFocus}
>
  {#if hasNetwork}
    {@render formButton(t().produce, 'produce')}
    <button
      type="button"
      class="primary"
      aria-keyshortcuts="r"
      onclick={() => {
        commands.runClock(1_000);
      }}
    >
      {t().runOneSecond}
    </button>
    <MenuButton label={t().runMenu} title={t().runMenu} items={clockItems} />
  {:else}
    {@render formButton(t().produce, 'produce')}
    {@render formButton(t().fetchRound, 'fetchFollowers')}
    {@render formButton(t().advanceClock, 'advanceClock')}
  {/if}
  {@render historyButton('undo', 'Ctrl+Z')}
  {@render historyButton('redo', 'Ctrl+Shift+Z')}
  <MenuButton label={t().more} title={t().more} items={moreItems} />
  <OutcomeLine {hint} />
</section>

<style>
  section > :global(button:last-of-type) {
    margin-right: var(--space-2);
  }
  section {
    gap: var(--space-1);
  }
</style>
