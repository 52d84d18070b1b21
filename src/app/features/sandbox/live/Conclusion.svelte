<script lang="ts">
  import { getRunContext } from '../../../run/context';
  import { liveSandbox as t } from '../messages/live-sandbox';
  import { conclusionOf } from './conclusion';

  /** What the newest experiment cost. It stays until it is closed or another experiment starts. */
  const { runId }: { runId: string } = $props();
  const { session, commands } = getRunContext();
  const started = $derived(commands.experiment?.runId === runId ? commands.experiment : null);

  /** The first conclusion is kept, so that later faults are not blamed on the experiment. */
  const concluded = new WeakMap<object, string>();
  const text = $derived.by(() => {
    const frame = session.moment?.frame;
    if (started === null || frame === undefined) return null;
    const found = concluded.get(started) ?? conclusionOf(started, frame);
    if (found !== null) concluded.set(started, found);
    return found;
  });
</script>

{#if text !== null}
  <p data-testid="experiment-conclusion">
    {text}
    <button type="button" onclick={() => (commands.experiment = null)}>{t().closeConclusion}</button
    >
  </p>
{/if}

<style>
  p {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    margin: 6px 0 0;
    padding: 3px 3px 3px 10px;
    border-radius: 7px;
    background: var(--isr);
  }
  button {
    flex: none;
    font-size: 14px;
  }
</style>
