<script lang="ts">
  import { pictures as t } from './messages/pictures';

  interface Props {
    readonly title: string;
    readonly lang?: string | undefined;
    readonly hasQuestions: boolean;
    readonly isLoading: boolean;
    showsAnswers: boolean;
  }
  let { title, lang, hasQuestions, isLoading, showsAnswers = $bindable() }: Props = $props();
</script>

<header>
  <h2 {lang}>{title}</h2>
  {#if hasQuestions}
    <label><input type="checkbox" bind:checked={showsAnswers} /> {t().showAnswers}</label>
  {/if}
  <button
    type="button"
    class="primary"
    disabled={isLoading}
    onclick={() => {
      print();
    }}
  >
    {t().print}
  </button>
</header>

<style>
  header {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 36px;
  }
  h2 {
    flex: 1 1 12em;
    margin: 0;
    font-size: var(--heading-s);
  }
  button {
    flex: none;
    min-height: 36px;
    padding-inline: 20px;
    font-size: var(--text-s);
  }
  @media print {
    :global(main:has(> article)) > :global(h1),
    label,
    button {
      display: none;
    }
  }
</style>
