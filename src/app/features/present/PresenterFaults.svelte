<script lang="ts">
  import type { Command } from '../../../core/command';
  import { present as t } from './messages/present';
  import { faultsOf } from './faults';
  import type { Presentation } from './presentation.svelte';
  import PresenterButtons from './PresenterButtons.svelte';
  import BreakableName from '../../ui/BreakableName.svelte';
  import { getRunContext } from '../../run/context';

  /** Faults at one press, each with what the model says would come of it here. */
  const { presentation }: { presentation: Presentation } = $props();
  const { session, commands } = getRunContext();
  const { run, moment, index } = $derived(session);
  const faults = $derived(
    run === null || moment === null
      ? []
      : faultsOf(run.commandTypes, moment.frame.view, moment.frame.cluster !== undefined),
  );
  const asked = $derived(
    faults.map(({ name, command }) => ({ name, command, outcome: outcomeAt(index, command) })),
  );
  const title = $derived(presentation.branched ? t().faultsHintOnBranch : t().faultsHint);
  /** Keys that repeat pass many frames: the model is asked where one stays. */
  const STAY_MS = 250;

  async function outcomeAt(frame: number, command: Command): Promise<string> {
    await new Promise((resolve) => setTimeout(resolve, STAY_MS));
    if (frame !== session.index) return '';
    return (await commands.preview(command)).summary;
  }
</script>

<PresenterButtons
  id="faults-title"
  {title}
  columns="repeat({Math.max(1, asked.length)}, minmax(0, 1fr))"
  faint
>
  {#each asked as { name, command, outcome } (name)}
    <button
      type="button"
      onclick={() => {
        presentation.tryOut(command);
      }}
    >
      <span>{name}</span>
      <small>
        {#await outcome then text}<BreakableName {text} />{:catch}{t().previewUnavailable}{/await}
      </small>
    </button>
  {/each}
</PresenterButtons>

<style>
  /* A preview is a sentence, which would not fit in the fixed-width type of the key names. */
  button small {
    font-family: inherit;
    line-height: 1.1;
    /* In Firefox, the last line's descenders reach below so tight a line box. */
    padding-bottom: 1px;
  }
</style>
