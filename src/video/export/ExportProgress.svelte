<script lang="ts">
  import t from '#texts/video';
  import { lengthText } from './plan';
  import type { ExportPhase } from './exporter.svelte';

  interface Props {
    readonly phase: Extract<ExportPhase, { kind: 'working' }>;
    readonly oncancel: () => void;
  }
  const { phase, oncancel }: Props = $props();

  const percent = $derived(Math.floor((phase.done / phase.total) * 100));

  /** The form's button had the focus. */
  function focused(node: HTMLButtonElement): void {
    node.focus();
  }
</script>

<p id="export-progress">
  {phase.secondsLeft === null
    ? t().progress(phase.done, phase.total, percent)
    : t().progressWithEstimate(
        phase.done,
        phase.total,
        percent,
        lengthText(phase.secondsLeft * 1_000),
      )}
</p>
<progress value={phase.done} max={phase.total} aria-labelledby="export-progress"></progress>
<p class="muted">{t().keepOpenNote}</p>
<button type="button" onclick={oncancel} {@attach focused}>{t().cancel}</button>

<style>
  p {
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
