<script lang="ts">
  import { play as t } from './messages/play';
  import type { Command } from '../../../core/command';
  import { commandName, modelOf } from '../../../models/index';
  import type { RunInfo } from '../../../worker/protocol';
  import { quickCommands } from './command-groups';
  import { keepFocus } from '../../ui/keep-focus';
  import { menuOf, valuesOf, type MenuItem } from './menu';
  import ClockButtons from './ClockButtons.svelte';
  import Legend from '../stage/Legend.svelte';
  import RunUntilButtons from './RunUntilButtons.svelte';
  import OutcomeLine from './OutcomeLine.svelte';
  import { getRunContext } from '../../run/context';
  import { getUiContext } from '../../ui/context';

  const { run, phone }: { run: RunInfo; phone: boolean } = $props();
  const { session, player, commands, runs } = getRunContext();
  const { dialogs } = getUiContext();
  const { continues } = $derived(commands);
  const models = $derived(session.catalogue?.models ?? []);
  const frame = $derived(session.moment?.frame ?? null);
  const menu = $derived(
    frame === null ? null : menuOf(session.selection, frame.view, run.commandTypes),
  );

  /** With processes a command only sends something: what comes of it is seen when the clock runs. */
  const hasClock = $derived(modelOf(run.modelId).capabilities.network);
  const note = $derived(
    continues
      ? hasClock
        ? t().yourMoveNothingHappens
        : t().yourMoveACommand
      : run.redo === null
        ? t().aCommandHereStarts
        : t().aCommandHereStartsA,
  );

  /** The command under the pointer or with the focus, and the run as it was then. */
  let pointed = $state.raw<{ command: Command; run: RunInfo } | null>(null);

  /** Once a command is given, what it did is told; and a button may be gone without the pointer having left it. */
  const shown = $derived.by(() => {
    if (pointed?.run !== run) return null;
    const { command } = pointed;
    const isIt = (item: MenuItem): boolean =>
      JSON.stringify(item.command) === JSON.stringify(command);
    return command.type === 'advanceClock' || menu?.items.some(isIt) === true ? command : null;
  });

  function ask(command: Command | null): void {
    pointed = command === null ? null : { command, run };
  }

  /** At once where what it does was told before; a finger has no pointer that rests, so its form tells first. */
  function choose({ command, opensForm }: MenuItem, touched: boolean): void {
    pointed = null;
    // A message is caught where it is drawn: at the end of a replay it has arrived.
    if ('message' in command) player.stop();
    if (opensForm || touched) commands.choose(command.type, valuesOf(command));
    else commands.perform(command);
  }

  /** Starts an empty run of a model, with the configuration in which free play begins. */
  function startFree(modelId: string, name: string): void {
    const of = { scenarioId: null, title: t().freeRunOf(name) };
    runs.create(modelId, modelOf(modelId).defaultConfig, of);
  }

  function isTouch(event: MouseEvent): boolean {
    return event instanceof PointerEvent && event.pointerType === 'touch';
  }
</script>

{#snippet back(which: 'undo' | 'redo', glyph: string, keys: string)}
  {@const name = run[which]}
  {@const word = which === 'undo' ? t().undo2 : t().redo}
  <button
    type="button"
    class="back"
    aria-label={name === null ? word : `${word}: ${name}`}
    aria-disabled={name === null}
    title={name === null ? `${word} (${keys})` : `${word}: ${name} (${keys})`}
    onclick={() => {
      if (name !== null) commands.undoOrRedo(which);
    }}><span aria-hidden="true">{glyph}</span> {word}</button
  >
{/snippet}

<section
  class="play"
  aria-label={t().freePlay}
  data-testid="free-play"
  tabindex="-1"
  {@attach keepFocus}
>
  <div class="line">
    {@render back('undo', '↶', 'Ctrl+Z')}
    {@render back('redo', '↷', 'Ctrl+Shift+Z')}
    <OutcomeLine pointed={shown} {note} step={continues ? session.lastFrame : null} />
    <span class="fresh" class:away={menu !== null}>
      {t().freePlay2}
      {#each models as model (model.id)}
        <button
          type="button"
          class="small"
          title={t().startAnEmptyRun(model.name)}
          onclick={() => {
            startFree(model.id, model.name);
          }}>{model.name}</button
        >
      {/each}
    </span>
  </div>
  <!-- The clock runs on whatever is selected; on a wide page it stands in one row with what follows. -->
  <div class="commands" class:menu={menu !== null}>
    {#if hasClock}
      <ClockButtons {phone} onpoint={ask} />
      <span class="rule" aria-hidden="true"></span>
    {/if}
    {#if menu !== null}
      <div
        class="of-selected"
        role="group"
        aria-label={t().commandsFor(menu.title)}
        data-testid="menu"
      >
        <b>{menu.title}</b>
        {#each menu.items as item (item.label)}
          <button
            type="button"
            onpointerenter={() => {
              ask(item.command);
            }}
            onpointerleave={() => {
              ask(null);
            }}
            onfocus={() => {
              ask(item.command);
            }}
            onblur={() => {
              ask(null);
            }}
            onclick={(event) => {
              choose(item, isTouch(event));
            }}>{item.label}</button
          >
        {/each}
        <button
          type="button"
          aria-label={t().letTheSelectionGo}
          title="Esc"
          onclick={() => {
            void session.select({ kind: 'frame' });
          }}>×</button
        >
      </div>
    {:else}
      {#each quickCommands(run.modelId) as type (type)}
        <button
          type="button"
          onclick={() => {
            commands.choose(type);
          }}>{commandName(type)}</button
        >
      {/each}
      <button
        type="button"
        title="/"
        onclick={() => {
          commands.choose(null);
        }}>{t().more}</button
      >
    {/if}
  </div>
  {#if phone && hasClock}<RunUntilButtons onuntil={commands.runUntil} />{/if}
  {#if menu === null}
    <Legend
      modelId={run.modelId}
      onmarks={() => {
        dialogs.open({ kind: 'marks' });
      }}
    />
  {/if}
</section>

<style>
  .play {
    display: flex;
    flex-direction: column;
    gap: 4px;
  }
  .line {
    display: flex;
    align-items: flex-start;
    gap: 6px;
    min-height: 32px;
    font-size: 12px;
    color: var(--ink2);
  }
  .back {
    padding: 2px 7px;
    white-space: nowrap;
  }
  .back[aria-disabled='true'] {
    color: var(--ink2);
    border-style: dashed;
    cursor: default;
  }
  .fresh {
    white-space: nowrap;
  }
  .away {
    display: none;
  }
  .small {
    border-color: transparent;
    background: none;
    padding: 0 4px;
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .commands {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  .commands b {
    font-size: 12px;
  }
  .of-selected {
    display: contents;
  }
  .rule {
    width: 1px;
    align-self: stretch;
    background: var(--line2);
  }
  button {
    font-size: 12px;
    padding: 3px 8px;
  }
  .menu {
    gap: 3px 5px;
  }
  .menu :global(button) {
    min-height: 24px;
    padding: 1px 8px;
  }
  @media (width < 1024px) {
    .menu :global(button) {
      min-height: 44px;
    }
    .line {
      flex-wrap: wrap;
    }
    button {
      min-height: 44px;
    }
    .rule {
      display: none;
    }
  }
</style>
