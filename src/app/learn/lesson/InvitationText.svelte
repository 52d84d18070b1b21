<script lang="ts">
  import t from '#texts/lesson';
  import type { Invitation } from '#analysis/reports/index';
  import ControlIcon from './ControlIcon.svelte';

  /** Asks for the control on the stage, and shows its icon so that the learner finds it. */
  const { invitation }: { invitation: Invitation } = $props();
</script>

<p class="request-box" data-testid="invitation">
  <svg viewBox="0 0 28 28" aria-hidden="true">
    <circle cx="14" cy="14" r="14" />
    <ControlIcon icon={invitation.icon} x={14} y={14} />
  </svg>
  <span><b>{t().yourTurn}</b> {invitation.sentence}</span>
</p>

<style>
  p {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }
  b {
    color: var(--accent);
  }
  svg {
    flex: none;
    width: 22px;
    fill: var(--ink);
  }
</style>
