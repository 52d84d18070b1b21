<script lang="ts">
  import { untrack } from 'svelte';
  import fidelity from 'virtual:fidelity';
  import { COURSE, lessonNumberOf } from '#content/course/order';
  import { questionGroups } from '#content/questions/index';
  import { LEFT_OUT_QUESTION } from '#core/translated-questions';
  import { questionPath } from '#input/article-path';
  import leftOut from '#texts/question-left-out';
  import { getRunContext } from '../../run/context';
  import { pageTools } from '../../run/page-tool';
  import { Chunk } from '../../ui/chunk.svelte';
  import { glossaryParts } from '../../ui/glossary/glossary';
  import { glossaryText } from '../../ui/glossary/glossary-text';
  import { pageLanguage } from '../../ui/language.svelte';
  import { contentTitle } from '../../ui/routes/content-pages';
  import AllWork from '../all-work/AllWork.svelte';
  import CourseList from './CourseList.svelte';
  import { learnEntries, requestLocalized, startHash } from './entries.svelte';
  import EssayLink from './EssayLink.svelte';
  import LearnGroups from './LearnGroups.svelte';
  import t from '#texts/learn';
  import documents from 'virtual:translated-documents';
  import { OwnLessonList } from './own-lessons.svelte';
  import type { LessonProgress } from './progress.svelte';
  import RunList from './RunList.svelte';
  import { leftOutSubjects } from './search/left-out';
  import { Search } from './search/search';
  import SearchResults from './SearchResults.svelte';

  interface Props {
    readonly progress: LessonProgress;

    /** The id of the part that a link has named. It is forgotten once it is reached, so that the link works again. */
    readonly part: string | null;
    readonly onreached: () => void;
    query: string;
  }
  let { progress, part, onreached, query = $bindable() }: Props = $props();
  const context = getRunContext();
  const { session } = context;
  const { catalogue } = $derived(session);

  /** A pasted line may name its error at the end, but only the start of a query is ranked. */
  const QUERY_LENGTH_MAX = 10_000;
  const RANKED_LENGTH_MAX = 200;
  const REFERENCE = [
    'questions',
    'glossary',
    'kips',
    'versus',
    'rules',
    'fidelity',
    'transcript',
  ] as const;

  const entries = learnEntries(session, null);
  const glossary = requestLocalized(session, async () =>
    glossaryParts(await glossaryText(pageLanguage.current)),
  );
  const own = new OwnLessonList(context);

  const nextLesson = $derived(COURSE.find((id) => progress.progressOf(id) !== 'finished'));

  const wanted = $derived(query.slice(0, RANKED_LENGTH_MAX).trim());
  // The essay and the tools' entries are loaded with the first query.
  const essayChunk = $derived(new Chunk(documents.essay[pageLanguage.current]));
  const chunks = pageTools().flatMap((tool) => tool.search ?? []);
  const hasQuery = $derived(wanted !== '');
  const tools = $derived(hasQuery ? chunks.flatMap((chunk) => chunk.load().module ?? []) : []);
  const essay = $derived(hasQuery ? essayChunk.load() : null);
  const answering = $derived(tools.filter(({ hasAnswer }) => hasAnswer(query)));
  const search = $derived(
    new Search({
      entries: [...own.entries, ...(entries.value ?? [])],
      glossary: glossary.value ?? [],
      questions: questionGroups,
      pages: tools.flatMap(({ pages }) => pages()),
      essay: essay?.module?.default ?? [],
      leftOut: leftOutSubjects(fidelity),
    }),
  );
  const results = $derived(
    hasQuery
      ? search.find(wanted).filter(({ kind }) => kind !== 'page' || answering.length === 0)
      : null,
  );
  const count = $derived((results?.length ?? 0) + answering.length);
  // Results would change places under the pointer if the glossary, the essay or the tools' entries arrived after them.
  const isLoading = $derived(
    entries.value === null ||
      essay?.settled === false ||
      (wanted !== '' && glossary.value === null && session.failure === null) ||
      (wanted !== '' && tools.length < chunks.length && chunks.some(({ settled }) => !settled)),
  );
  const examples = $derived([
    t().exampleQuestion,
    t().exampleUnderReplicated,
    t().exampleDataLoss,
    'FENCED_LEADER_EPOCH',
    'min.insync.replicas',
    'KIP-101',
  ]);
  let input = $state<HTMLInputElement>();

  // Goes to the part that a link has named.
  $effect(() => {
    // The part may appear only once the lists have arrived.
    isLoading;
    catalogue;
    const target = part === null ? null : document.getElementById(part);
    if (target === null) return;
    target.focus();
    target.scrollIntoView();
    untrack(onreached);
  });

  function searchFor(text: string): void {
    query = text;
    input?.focus();
  }
</script>

<div class="learn">
  <div class="flow">
    <header class="inline spread">
      <h1 tabindex="-1">{contentTitle('library')}</h1>
      {#if nextLesson !== undefined}
        <a class="button primary" href={startHash({ modelId: 'kafka', id: nextLesson })}>
          {t().openLesson(lessonNumberOf(nextLesson))}
        </a>
      {/if}
    </header>
    <div role="search">
      <input
        id="search"
        class="large"
        type="search"
        aria-label={t().searchLabel}
        placeholder={t().searchPlaceholder}
        maxlength={QUERY_LENGTH_MAX}
        bind:value={query}
        bind:this={input}
      />
      <p class="examples inline fine">
        {t().searchExamples}
        {#each examples as example (example)}
          <button type="button" class="text-button" onclick={searchFor.bind(null, example)}>
            {example}
          </button>
        {/each}
      </p>
    </div>
    <p role="status">
      {#if isLoading}
        {session.failure === null ? t().loading : ''}
      {:else if results !== null}
        {count === 0 ? t().noResults(wanted) : t().resultCount(count)}
      {/if}
    </p>
    {#if entries.value !== null && !isLoading}
      {#if results === null}
        <nav class="inline" aria-label={t().partsOfPage}>
          <a class="button" href="#/library/course">{t().courseHeading}</a>
          <a class="button" href="#/chapter">{t().minikafkaHeading}</a>
          <a class="button" href="#/library/scenarios">{t().furtherHeading}</a>
          <a class="button" href="#/library/reference">{t().referenceHeading}</a>
        </nav>
        <EssayLink />
        <CourseList
          next={nextLesson}
          lessons={entries.value.filter(({ group }) => group === 'course')}
          {progress}
        />
        <LearnGroups entries={entries.value} {progress} />
      {:else if count > 0}
        <div class="card flush" data-testid="search-results">
          <SearchResults {query} tools={answering} {results} {progress} />
        </div>
      {:else}
        <p>{t().noResultsAdvice}</p>
        <ul class="stack">
          {#each ['glossary', 'questions', 'kips', 'fidelity'] as const as page (page)}
            <li><a href="#/{page}">{contentTitle(page)}</a></li>
          {/each}
          {#each tools.map(({ index }) => index()) as { href, title } (href)}
            <li><a {href}>{title}</a></li>
          {/each}
        </ul>
        <button type="button" onclick={searchFor.bind(null, '')}>{t().clearSearch}</button>
      {/if}
    {/if}
  </div>
  {#if catalogue !== null && entries.value !== null}
    {const { exercises } = $derived(catalogue)}
    <div class="flow">
      <h2>{t().minikafkaHeading}</h2>
      <p class="muted">{t().minikafkaDescription}</p>
      <p>
        <a href="#/chapter">
          {t().chapterLink(
            exercises.filter(({ solvedBy }) => solvedBy !== null).length,
            exercises.length,
          )}
        </a>
      </p>
      <h2 id="reference" tabindex="-1">{t().referenceHeading}</h2>
      <ul class="stack" data-testid="reference">
        {#each REFERENCE as page (page)}
          <li><a href="#/{page}">{contentTitle(page)}</a></li>
        {/each}
        <li><a href="./{questionPath(LEFT_OUT_QUESTION)}">{leftOut().ask}</a></li>
      </ul>
      <section class="card flush divided">
        <RunList />
      </section>
      <AllWork />
    </div>
  {/if}
</div>

<style>
  .learn {
    display: grid;
    grid-template-columns: 100%;
    gap: var(--space-5) var(--space-6);
  }
  input {
    width: 100%;
    font-size: var(--text-l);
    scroll-margin-top: 100px;
  }
  .examples {
    gap: 0 var(--space-1);
  }
  @media (width >= 1024px) {
    .learn {
      grid-template-columns: minmax(0, 1fr) 300px;
    }
  }
</style>
