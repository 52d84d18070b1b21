<script lang="ts">
  import { DRILL_LIMITS } from '../attempt';
  import type { DrillScreen } from '../report';
  import t from '#texts/drills';
  import { actions, queries } from './ready-commands';
  import { scrollToEnd } from './scroll-to-end';

  interface Props {
    readonly screen: DrillScreen;
    readonly topics: readonly string[];
    readonly onenter: (line: string) => void;
  }
  const { screen, topics, onenter }: Props = $props();
  const { transcript } = $derived(screen);
  let line = $state('');
  let field = $state<HTMLInputElement>();
  /** How many lines the arrow keys have gone back. */
  let recalled = 0;

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (line.trim() !== '') onenter(line.trim());
    line = '';
    recalled = 0;
  }

  function recall(event: KeyboardEvent): void {
    const step = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    recalled = Math.max(0, Math.min(transcript.length, recalled + step));
    line = transcript[transcript.length - recalled]?.input ?? '';
  }

  function prepare({ currentTarget: select }: { currentTarget: HTMLSelectElement }): void {
    line = select.value;
    select.value = '';
    field?.focus();
  }
</script>

<!-- A pane that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="output"
  role="log"
  aria-label={t().terminal}
  tabindex="0"
  {@attach scrollToEnd(transcript)}
>
  <p class="muted">{t().terminalHelp}</p>
  {#each transcript as { input, output, isError }, at (at)}
    <pre class="input">$ {input}</pre>
    <pre class={{ isError }}>{output}</pre>
  {/each}
  {#if transcript.length >= DRILL_LIMITS.inputs}
    <p class="muted">
      {t().full(DRILL_LIMITS.inputs)}
    </p>
  {/if}
</div>
<form class="option" onsubmit={submit}>
  <span aria-hidden="true">$</span>
  <input
    aria-label={t().command}
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    maxlength={DRILL_LIMITS.inputCharacters}
    bind:value={line}
    bind:this={field}
    onkeydown={recall}
  />
  <button type="submit">{t().run}</button>
</form>
<div class="inline">
  {#each queries() as query (query.line)}
    <button
      type="button"
      onclick={() => {
        onenter(query.line);
      }}
    >
      {query.label}
    </button>
  {/each}
  <select aria-label={t().actionLabel} onchange={prepare}>
    <option value="">{t().chooseAction}</option>
    {#each actions(topics, screen.files) as [label, group] (label)}
      <optgroup {label}>
        {#each group as action (action.line)}
          <option value={action.line}>{action.label}</option>
        {/each}
      </optgroup>
    {/each}
  </select>
</div>

<style>
  .output {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }
  .input,
  span {
    color: var(--ok);
  }
  .isError {
    color: var(--bad);
  }
  select {
    width: 180px;
  }
  pre {
    padding: 0;
    background: none;
    tab-size: 2;
  }
  .input {
    margin-top: var(--space-2);
  }
  input {
    flex: 1;
    font-family: var(--mono);
  }
</style>
