<script lang="ts">
  import { foreign } from '../../../i18n/format';
  import type { RuleReference } from '../../../models/common/rule-reference';
  import { RULE_REFERENCES } from '../../../models/rule-references';
  import { ruleNames } from '../../run/messages/rule-names';
  import { rules as t } from './messages/rules';

  /** The rules of every model. Names are translated; everything else exists only in English. */
  const references: readonly RuleReference[] = RULE_REFERENCES;
  const english = $derived(foreign('en'));

  const anchor = (model: string, topic: string): string =>
    `${model} ${topic}`.toLowerCase().replace(/[^a-z]+/g, '-');
</script>

<div>
  {#each references as { title, introduction, topics } (title)}
    <h2 lang={english}>{title}</h2>
    <p lang={english}>{introduction}</p>
    <ul lang={english}>
      {#each Object.keys(topics) as topic (topic)}
        <li><a href={`#/rules/${anchor(title, topic)}`}>{topic}</a></li>
      {/each}
    </ul>
    {#each Object.entries(topics) as [topic, rules] (topic)}
      <h3 id={anchor(title, topic)} tabindex="-1" lang={english}>{topic}</h3>
      {#each Object.entries(rules) as [id, { statement, sources }] (id)}
        <div class="rule">
          <h4 {id} tabindex="-1">{ruleNames()[id]} <code lang={english}>{id}</code></h4>
          <p lang={english}>{statement}</p>
          <p class="sources">{t().source} <code lang={english}>{sources.join(', ')}</code></p>
        </div>
      {/each}
    {/each}
  {/each}
</div>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 18px;
    padding: 0;
    list-style: none;
    font-size: var(--text-xs);
  }
  a {
    display: inline-block;
    padding-block: var(--space-1);
    color: var(--accent);
  }
  h2 {
    margin: 28px 0 var(--space-2);
    font-size: var(--heading-s);
  }
  h3 {
    margin: var(--space-5) 0 var(--space-2);
    font-size: var(--text-l);
  }
  h4 {
    margin: 0;
    font-size: var(--text-s);
    scroll-margin-top: 64px;
  }
  p {
    max-width: 80ch;
    margin: var(--space-1) 0 0;
    font-size: var(--text-s);
    overflow-wrap: break-word;
  }
  .rule {
    padding: 10px var(--space-3);
    border-top: 1px solid var(--line);
    border-left: 3px solid transparent;
  }
  .rule:focus-within {
    border-left-color: var(--accent);
    background: var(--surface);
  }
  .sources {
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  code {
    font: var(--text-xs) var(--mono);
    color: var(--ink2);
    overflow-wrap: anywhere;
  }
  h4 code {
    margin-left: 6px;
    white-space: nowrap;
  }
  @media (width < 760px) {
    a {
      padding-block: 13px;
    }
  }
</style>
