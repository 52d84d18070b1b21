import type { StoryPlayer } from '../../run/story-player.svelte';
import { callItem, type MenuItem } from './menu-item';
import { liveSandbox as t } from './messages/live-sandbox';

/** Switches live play's stops off, or on again. */
export function discoveryItem(story: StoryPlayer): MenuItem {
  const { stopsAtDiscoveries } = story;
  return {
    ...callItem(stopsAtDiscoveries ? t().neverStop : t().stopAtDiscoveries, () => {
      story.stopsAtDiscoveries = !stopsAtDiscoveries;
    }),
    description: stopsAtDiscoveries ? t().stopsNow : t().runsOnNow,
  };
}
