<script lang="ts">
  import { play as t } from './messages/play';
  import type { Command } from '../../../core/command';
  import { getRunContext } from '../../run/context';

  /** Lets the clock of a cluster run, whatever is selected. */
  const {
    phone,
    onpoint,
  }: {
    /** There the conditions to run until have buttons of their own. */
    phone: boolean;
    /** The command under the pointer, or null. */
    onpoint: (command: Command | null) => void;
  } = $props();
  const { commands } = getRunContext();

  const ONE_SECOND: Command = { type: 'advanceClock', ms: 1_000 };
</script>

<button
  type="button"
  class="primary"
  title="r"
  onpointerenter={() => {
    onpoint(ONE_SECOND);
  }}
  onpointerleave={() => {
    onpoint(null);
  }}
  onclick={() => {
    commands.runClock(1_000);
  }}>{t().runS}</button
>
<button
  type="button"
  onclick={() => {
    commands.runClock(100);
  }}>+100 ms</button
>
<button
  type="button"
  title="e"
  onclick={() => {
    commands.runClock(null);
  }}>{t().nextEvent}</button
>
{#if !phone}
  <button
    type="button"
    title="u"
    onclick={() => {
      commands.runUntil(null);
    }}>{t().runUntil3}</button
  >
{/if}

<style>
  button {
    font-size: 12px;
    padding: 3px 8px;
  }
  @media (width < 1024px) {
    button {
      min-height: 44px;
    }
  }
</style>
