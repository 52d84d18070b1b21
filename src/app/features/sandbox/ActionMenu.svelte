<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getRunContext } from '../../run/context';
  import CommandMenu from './CommandMenu.svelte';
  import { menuOf } from './menu';
  import { callItem } from './menu-item';
  import { actionMenu as t } from './messages/action-menu';

  /** The menu of what the user clicked on the stage. `Selector.activate` opens it. */
  const { session, selector } = getRunContext();
  /** The distance between the click and the menu, in px. */
  const CLEARANCE = 10;
  const target = $derived(selector.menuTarget);
  const frame = $derived(session.moment?.frame);

  onDestroy(selector.closeMenu);
</script>

{#if target !== null && frame !== undefined}
  {@const { selection, anchor } = target}
  {@const { title, items } = menuOf(selection, frame.view, frame.produceRequests.total)}
  {@const inspect = selector.inspect.bind(null, selection)}
  <CommandMenu
    {title}
    items={[...items, callItem(t().inspect, inspect)]}
    anchor={{
      left: anchor.x - CLEARANCE,
      right: anchor.x + CLEARANCE,
      top: anchor.y - CLEARANCE,
      bottom: anchor.y + CLEARANCE,
    }}
    beside
    onclose={selector.closeMenu}
  />
{/if}
