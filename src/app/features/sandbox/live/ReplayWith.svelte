<script lang="ts">
  import type { ClusterView } from '../../../../core/view';
  import type { RunInfo, SettingChanges } from '../../../../worker/protocol';
  import { getRunContext } from '../../../run/context';
  import { getUiContext } from '../../../ui/context';
  import { openComparison } from '../../../ui/routes/comparison-route';
  import { callItem, type MenuItem } from '../menu-item';
  import MenuButton from '../MenuButton.svelte';
  import { liveSandbox as t } from '../messages/live-sandbox';
  import { replayChoices } from './replay-choices';

  /** Shows this run beside the same faults under another setting. */
  const { run, view }: { run: RunInfo; view: ClusterView<unknown> } = $props();
  const { session, player } = getRunContext();
  const { dialogs } = getUiContext();

  /** Without changes, it asks for them. */
  async function replay(changes?: SettingChanges): Promise<void> {
    // The run must first be trimmed to what the user has seen.
    player.stop();
    await session.settled();
    if (changes === undefined) dialogs.open({ kind: 'compare' });
    else openComparison(run, changes);
  }

  function items(): readonly MenuItem[] {
    return [
      ...replayChoices(view).map(({ label, changes }) =>
        callItem(label, () => void replay(changes)),
      ),
      callItem(t().anotherSetting, () => void replay()),
    ];
  }
</script>

<MenuButton label={t().replayWith} title={t().replayTitle} {items} />
