<script lang="ts">
  import { foreign } from '../../../i18n/format';
  import { reference as t } from './messages/reference';
  import type { Verdict } from '../../../content/questions/entry';
  import { questionGroups } from '../../../content/questions';
  import { questionPath } from '../../../input/article-path';
  import { shownLink, type Known } from './scenario-link';

  /** Questions about the ISR: what one reads, what is exact for Kafka 4, and where one sees it. */
  const { known, root = './' }: { known: Known; root?: string } = $props();

  const VERDICTS: Readonly<Record<Verdict, { readonly sign: string; readonly words: string }>> =
    $derived({
      right: { sign: '✓', words: t().verdictCorrect },
      loose: { sign: '≈', words: t().verdictIncomplete },
      wrong: { sign: '≠', words: t().verdictWrong },
    });
</script>

<p class="lead">
  {t().questionsIntroduction}
</p>
<ul class="contents">
  {#each questionGroups as { id, title, questions } (id)}
    <li>
      <a href={`#/questions/${id}`} lang={foreign('en')}>{title}</a> <span>{questions.length}</span>
    </li>
  {/each}
</ul>
{#each questionGroups as { id, title, questions } (id)}
  <section aria-labelledby={id}>
    <h2 {id} tabindex="-1" lang={foreign('en')}>{title}</h2>
    {#each questions as question (question.id)}
      {@const verdict = VERDICTS[question.verdict]}
      {@const lang = question.isTranslated === true ? undefined : foreign('en')}
      <article>
        <h3 id={question.id} tabindex="-1">
          <a href={`#/questions/${question.id}`} {lang}>{question.ask}</a>
        </h3>
        <p class="belief">
          <span class="who">{t().commonExplanationLabel}</span>
          <span>
            <span {lang}>{question.belief}</span>
            <span class="verdict {question.verdict}">
              <span aria-hidden="true">{verdict.sign}</span>
              {verdict.words}
            </span>
          </span>
        </p>
        <p>
          <span class="who">{t().kafkaLabel}</span>
          <span {lang}>{question.exact}</span>
        </p>
        {#if question.sections !== undefined}
          <div class="shown">
            <a href={root + questionPath(question.id)}>{t().fullAnswerLink}</a>
          </div>
        {/if}
        <ul class="shown" aria-label={t().scenarioLinksName}>
          {#each question.shown as shown, place (place)}
            {@const link = shownLink(shown, known)}
            {#if link !== null}
              <li><span aria-hidden="true">▸</span> <a href={link.href}>{link.text}</a></li>
            {/if}
          {/each}
        </ul>
      </article>
    {/each}
  </section>
{/each}

<style>
  .lead {
    font-size: var(--text-m);
    margin-block: 0 var(--space-3);
  }
  .contents {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) 18px;
    padding: 0;
    list-style: none;
    font-size: var(--text-xs);
  }
  .contents span {
    font: var(--text-xs) var(--mono);
    color: var(--ink2);
  }
  a {
    color: var(--accent);
  }
  h2 {
    margin: 28px 0 var(--space-2);
    font-size: var(--text-l);
  }
  article {
    padding: var(--space-3) var(--space-4) var(--space-3);
    margin-bottom: 10px;
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }
  h3 {
    margin: 0 0 6px;
    font-size: var(--text-m);
    line-height: 1.3;
  }
  h3 a {
    color: inherit;
    text-decoration: none;
  }
  h3 a:hover {
    text-decoration: underline;
  }
  p {
    margin: var(--space-1) 0 0;
    max-width: 100ch;
  }
  article p {
    display: grid;
    grid-template-columns: 84px 1fr;
    align-items: baseline;
  }
  .belief {
    color: var(--ink2);
  }
  .who {
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  .verdict {
    display: inline-block;
    padding: 0 var(--space-2);
    border: 1px solid currentcolor;
    border-radius: var(--radius-m);
    font-size: var(--text-xs);
    white-space: nowrap;
    color: var(--ink);
  }
  .verdict.right {
    color: var(--ok);
  }
  .verdict.wrong {
    color: var(--bad);
  }
  .shown {
    margin: var(--space-2) 0 0;
    padding: 0 0 0 84px;
    list-style: none;
    font-size: var(--text-xs);
  }
  @media (width < 760px) {
    article p {
      display: block;
    }
    .who {
      display: block;
    }
    .contents {
      gap: 0 18px;
    }
    .shown {
      padding: 0;
    }
    .shown a,
    .contents a {
      display: inline-block;
      padding-block: var(--space-3);
    }
    h3 a {
      display: block;
      padding-block: 10px;
    }
  }
</style>
