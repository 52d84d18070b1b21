<script lang="ts">
  import BranchScreen from './BranchScreen.svelte';
  import ChallengeScreen from './ChallengeScreen.svelte';
  import SandboxScreen from './SandboxScreen.svelte';
  import ScenarioScreen from './ScenarioScreen.svelte';
  import type { ScreenProps } from './screen-props';
  import TryItScreen from './TryItScreen.svelte';

  /** Chooses the screen for the run's kind. A challenge opens on its lesson's run, and goes on in the learner's attempt. */
  const { run, ...props }: ScreenProps = $props();
</script>

{#if props.ending.part === 'challenge'}
  <ChallengeScreen {run} {...props} />
{:else if run.kind === 'scenario'}
  <ScenarioScreen {run} {...props} />
{:else if run.kind === 'tryIt'}
  <TryItScreen {run} {...props} />
{:else if run.kind === 'sandbox'}
  <SandboxScreen {run} {...props} />
{:else}
  <BranchScreen {run} {...props} />
{/if}
