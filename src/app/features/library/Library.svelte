<script lang="ts">
  import fidelity from 'virtual:fidelity';
  import { questionGroups } from '../../../content/questions';
  import { getRunContext } from '../../run/context';
  import { pageTools } from '../../run/page-tool';
  import { getUiContext } from '../../ui/context';
  import { glossaryParts } from '../../ui/glossary/glossary';
  import { glossaryText } from '../../ui/glossary/glossary-text';
  import { pageLanguage } from '../../ui/language.svelte';
  import { contentTitle } from '../../ui/routes/content-pages';
  import TalkList from '../../../present/playlists/TalkList.svelte';
  import type { PlaylistPosition } from '../../../lessons/playlist';
  import { libraryEntries, requestLocalized } from './entries.svelte';
  import LibraryGroups from './LibraryGroups.svelte';
  import { library as t } from './messages/library';
  import MyLessons from './MyLessons.svelte';
  import { OwnLessonList } from './own-lessons.svelte';
  import type { LessonProgress } from './progress.svelte';
  import RunList from './RunList.svelte';
  import { leftOutSubjects } from './search/left-out';
  import { Search } from './search/search';
  import SearchResults from './SearchResults.svelte';

  interface Props {
    readonly progress: LessonProgress;
    readonly onpresent: (from: PlaylistPosition) => void;
    query: string;
  }
  let { progress, onpresent, query = $bindable() }: Props = $props();
  const context = getRunContext();
  const { session, runs } = context;
  const { dialogs } = getUiContext();
  const { catalogue, run } = $derived(session);

  /** A pasted line may name its error at the end, but only the start of a query is ranked. */
  const QUERY_LENGTH_MAX = 10_000;
  const RANKED_LENGTH_MAX = 200;
  const entries = libraryEntries(session, null);
  const glossary = requestLocalized(session, async () =>
    glossaryParts(await glossaryText(pageLanguage.current)),
  );
  const own = new OwnLessonList(context);
  void own.refresh();
  const hasOwn = $derived(own.entries.length + own.damaged.length > 0);
  const search = $derived(
    new Search({
      entries: [...own.entries, ...(entries.value ?? [])],
      glossary: glossary.value ?? [],
      questions: questionGroups,
      leftOut: leftOutSubjects(fidelity),
    }),
  );
  const wanted = $derived(query.slice(0, RANKED_LENGTH_MAX).trim());
  const results = $derived(wanted === '' ? null : search.find(wanted));
  // The tools' entries are loaded with the first query.
  const chunks = pageTools().flatMap((tool) => tool.search ?? []);
  const tools = $derived(wanted === '' ? [] : chunks.flatMap((chunk) => chunk.load().module ?? []));
  const answering = $derived(tools.filter(({ hasAnswer }) => hasAnswer(query)));
  const count = $derived((results?.length ?? 0) + answering.length);
  // Results would change places under the pointer if the glossary or the tools' entries arrived after them.
  const isLoading = $derived(
    entries.value === null ||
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

  function searchFor(text: string): void {
    query = text;
    input?.focus();
  }
</script>

<div class="library" {@attach entries.load} {@attach glossary.load}>
  <div>
    <h1 tabindex="-1">{contentTitle('library')}</h1>
    <div role="search">
      <input
        type="search"
        aria-label={t().searchLabel}
        placeholder={t().searchPlaceholder}
        maxlength={QUERY_LENGTH_MAX}
        bind:value={query}
        bind:this={input}
      />
      <p class="examples">
        {t().searchExamples}
        {#each examples as example (example)}
          <button type="button" onclick={searchFor.bind(null, example)}>{example}</button>
        {/each}
      </p>
    </div>
    <p class="status" role="status">
      {#if isLoading}
        {session.failure === null ? t().loading : ''}
      {:else if results !== null}
        {count === 0 ? t().noResults(wanted) : t().resultCount(count)}
      {/if}
    </p>
    {#if entries.value !== null && !isLoading}
      {#if results === null}
        {#if hasOwn}<MyLessons list={own} />{/if}
        <LibraryGroups entries={entries.value} {progress} />
        {#if !hasOwn}<MyLessons list={own} />{/if}
      {:else if count > 0}
        <div class="card" data-testid="search-results">
          <SearchResults {query} tools={answering} {results} {progress} />
        </div>
      {:else}
        <p>{t().noResultsAdvice}</p>
        <ul>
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
  {#if catalogue !== null}
    <div class="side">
      <div class="card">
        <RunList
          runs={catalogue.runs}
          openId={run?.runId ?? null}
          onrun={runs.openRun}
          onexport={runs.exportRun}
          ondelete={(runId: string) => {
            dialogs.open({ kind: 'confirm-delete', runId });
          }}
        />
      </div>
      <TalkList {catalogue} {onpresent} />
      <p class="footnote">{t().progressIsLocal}</p>
    </div>
  {/if}
</div>

<style>
  .library {
    display: grid;
    grid-template-columns: 100%;
    gap: 28px 36px;
  }
  h1 {
    margin: 0 0 var(--space-3);
    font-size: var(--heading-l);
    letter-spacing: -0.01em;
  }
  input {
    width: 100%;
    padding: 10px 14px;
    border-radius: var(--radius-l);
    font-size: var(--text-l);
  }
  input::placeholder {
    color: var(--ink2);
  }
  .examples {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-1);
    margin: 6px 0 0;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .examples button {
    padding-inline: 6px;
    border-color: transparent;
    background: none;
    color: var(--accent);
  }
  .status {
    margin: 14px 0 10px;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .card {
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    overflow: clip;
  }
  li a {
    display: inline-block;
    padding-block: var(--space-1);
    color: var(--accent);
  }
  .side {
    display: grid;
    grid-template-columns: 100%;
    align-content: start;
    gap: var(--space-5);
    font-size: var(--text-s);
  }
  .footnote {
    margin: 0;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  @media (width >= 1024px) {
    .library {
      grid-template-columns: minmax(0, 1fr) 300px;
    }
    .side {
      padding-top: 52px;
    }
  }
</style>
