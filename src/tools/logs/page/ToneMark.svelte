<script lang="ts">
  import type { Tone } from '../explain/explanation';

  /** A sign beside a sentence, which itself says what is good or bad. */
  const { tone }: { tone: Tone } = $props();

  const SIGNS = { neutral: '•', good: '✓', warning: '!', bad: '✗' };
</script>

<span class={tone} aria-hidden="true">{SIGNS[tone]}</span>

<style>
  span {
    flex: none;
    display: inline-block;
    width: 18px;
    border-radius: 50%;
    color: var(--ink2);
    font-size: var(--text-xs);
    font-weight: 700;
    line-height: 18px;
    text-align: center;
  }
  .good {
    background: var(--ok-bg);
    color: var(--ok);
  }
  .warning {
    background: var(--warn-bg);
    color: var(--warn);
  }
  .bad {
    background: var(--bad-bg);
    color: var(--bad);
  }
</style>
