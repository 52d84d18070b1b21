<script lang="ts">
  import type { Why } from '../../../core/why';
  import { ruleNames } from '../../run/messages/rule-names';
  import { why as t } from './messages/why';
  import WhyTable from './WhyTable.svelte';

  /** The rule that decided, as a link to its entry on the rules page, and what it compared. */
  const { why }: { why: Why } = $props();
  const name = $derived(ruleNames()[why.rule] ?? why.rule);
</script>

<p>{t().rule} <a href={`#/rules/${why.rule}`}>{name}</a></p>
<WhyTable compared={why.compared} caption={t().comparisonsCaption(name)} />

<style>
  p {
    margin: 0;
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  a {
    display: inline-block;
    /* A 24 px target that takes no more room than its text. */
    margin-block: -4px;
    padding-block: var(--space-1);
    color: var(--accent);
  }
  @media (width < 1024px) {
    a {
      margin-block: -8px;
      padding-block: 14px;
    }
  }
</style>
