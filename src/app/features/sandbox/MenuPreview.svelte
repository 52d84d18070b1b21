<script lang="ts">
  import { untrack } from 'svelte';
  import type { Command } from '../../../core/command';
  import { getRunContext } from '../../run/context';
  import type { MenuItem } from './menu-item';
  import { actionMenu as t } from './messages/action-menu';
  import { sandbox } from './messages/sandbox';
  import PreviewText from './PreviewText.svelte';

  /** What a menu item will do, or why it is unavailable. With `onrun` it has a button that runs the command. */
  const { item, onrun }: { item: MenuItem; onrun: (() => void) | null } = $props();
  const { session, player, commands } = getRunContext();
  const { action, unavailable, description } = $derived(item);
  // In live play the item is rebuilt at every frame. Its preview is made once, so that it stays readable.
  const commandText = $derived(
    action.kind === 'command' && unavailable === undefined ? JSON.stringify(action.command) : null,
  );
  const preview = $derived.by(() => {
    if (commandText === null) return null;
    const command = JSON.parse(commandText) as Command;
    if (player.isLive)
      return commands.preview(
        command,
        untrack(() => session.index),
      );
    return commands.preview(command, 'message' in command ? session.index : commands.frame);
  });
</script>

{#if unavailable !== undefined}
  <p>{unavailable}</p>
{:else if preview !== null}
  <div class="row">
    <div class="text">
      {#await preview then result}
        <PreviewText preview={result} brief />
      {:catch}
        <p>{sandbox().previewFailed}</p>
      {/await}
      {#if !commands.continues}<p>{t().startsBranch}</p>{/if}
    </div>
    {#if onrun !== null}
      <button type="button" class="primary" onclick={onrun}>{sandbox().run}</button>
    {/if}
  </div>
{:else if description !== undefined}
  <p>{description}</p>
{:else if action.kind === 'form'}
  <p>{t().opensForm}</p>
{/if}

<style>
  .row {
    display: flex;
    align-items: flex-end;
    gap: 10px;
  }
  .text {
    flex: 1;
    min-width: 0;
  }
  p {
    margin: 0;
    color: var(--ink2);
    font-size: 13px;
  }
  button {
    min-width: 64px;
    min-height: 44px;
    font-size: 14px;
  }
</style>
