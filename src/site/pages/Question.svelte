<script lang="ts">
  import { shownLink, type Known } from '../../app/features/reference/scenario-link';
  import BreakableName from '../../app/ui/BreakableName.svelte';
  import { contentTitle } from '../../app/ui/routes/content-pages';
  import type { AskedQuestion } from '../../content/questions/entry';
  import { allAnswers } from '../../tools/logs/known-messages/answer';
  import { questionPath } from '../../input/article-path';
  import type { Excerpt } from '../excerpt';
  import { messageAt } from '../links';
  import { site as t } from '../messages/site';
  import AnswerLayout from './AnswerLayout.svelte';
  import ArticleExcerpt from './ArticleExcerpt.svelte';

  /** A question's short answer, its cases and a figure. */
  interface Props {
    readonly root: string;
    readonly translation: string | null;
    readonly question: AskedQuestion;
    readonly known: Known;
    readonly excerpt: Excerpt;
  }
  const { root, translation, question, known, excerpt }: Props = $props();
  const answers = allAnswers();
</script>

<AnswerLayout
  {root}
  {translation}
  parent={{ path: questionPath(null), title: contentTitle('questions') }}
>
  <h1><BreakableName text={question.ask} /></h1>
  <p class="answer">{question.exact}</p>
  {#each question.sections ?? [] as { title, text, messages, shown } (title)}
    <h2>{title}</h2>
    <p>{text}</p>
    {#if messages.length + shown.length > 0}
      <ul>
        {#each answers.filter(({ name }) => messages.includes(name)) as answer (answer.name)}
          <li>{t().messageLinkLabel} <a href={root + messageAt(answer.name)}>{answer.title}</a></li>
        {/each}
        {#each shown.flatMap((place) => shownLink(place, known) ?? []) as link (link.href)}
          <li>{t().scenarioLinkLabel} <a href={link.href}>{link.text}</a></li>
        {/each}
      </ul>
    {/if}
  {/each}
  {#if question.next !== undefined}
    <p class="next"><a href={question.next.hash}>{question.next.text}</a></p>
  {/if}
  <ArticleExcerpt {root} {excerpt} />
</AnswerLayout>

<style>
  .answer {
    padding-left: 16px;
    border-left: 4px solid var(--accent);
    font-weight: 600;
  }
  .next {
    margin-top: 32px;
    font-weight: 600;
  }
  li {
    color: var(--ink2);
  }
</style>
