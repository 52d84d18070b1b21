<script lang="ts">
  import { experimentsOf, obstacleTo, type Experiment } from '#core/experiment';
  import type { RunInfo, SettingChanges } from '#worker/protocol/index';
  import { getRunContext } from '../../../run/context';
  import { getUiContext } from '../../../ui/context';
  import { openComparison } from '../../../ui/routes/comparison-route';
  import { callItem, submenu, type MenuItem } from '../menu-item';
  import MenuButton from '../MenuButton.svelte';
  import { liveSandbox as t } from '../messages/live-sandbox';
  import { replayChoices } from './replay-choices';
  import type { ShownFrame } from './current-config';

  /** Ready-made faults, and this run's faults again under another setting. */
  const { run, frame }: { run: RunInfo; frame: ShownFrame } = $props();
  const view = $derived(frame.view);
  const { session, player, commands, debriefing } = getRunContext();
  const { dialogs } = getUiContext();

  /** Without changes, it asks for them. */
  async function replay(changes?: SettingChanges): Promise<void> {
    // The run must first be trimmed to what the user has seen.
    player.stop();
    await session.settled();
    if (changes === undefined) dialogs.open({ kind: 'compare' });
    else openComparison(run, changes);
  }

  function wordsOf(experiment: Experiment): readonly [string, string] {
    if (view.capabilities.network) return [t()[experiment], t()[`${experiment}Description`]];
    return experiment === 'slowFollower'
      ? [t().slowFollower, t().stalledFollowerDescription]
      : [t().worstMomentPromotion, t().worstMomentPromotionDescription];
  }

  function items(): readonly MenuItem[] {
    const experiments = experimentsOf(view.capabilities).map((experiment) => {
      // The next experiment starts at the end of the last one, where the cluster has recovered.
      const obstacle = debriefing.experimentPhase === null ? obstacleTo(experiment, view) : null;
      const [label, description] = wordsOf(experiment);
      return {
        ...callItem(label, () => {
          commands.runExperiment(experiment);
        }),
        description,
        unavailable: obstacle === null ? undefined : t()[obstacle],
      };
    });
    const replays = replayChoices(frame).map(({ label, changes }) =>
      callItem(label, () => void replay(changes)),
    );
    return [
      ...experiments,
      submenu(t().replayWith, [...replays, callItem(t().anotherSetting, () => void replay())]),
    ];
  }
</script>

<MenuButton label={t().experiments} title={t().experiments} {items} isPrimary />
