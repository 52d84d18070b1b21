<script lang="ts">
  import { TITLE_LENGTH_MAX } from '../../../core/limits';
  import { foreign } from '../../../i18n/format';
  import { modelOf } from '../../../models';
  import { getRunContext } from '../../run/context';
  import { keepFocus } from '../../ui/keep-focus';
  import { common } from '../../ui/messages/common';
  import { downloadLesson } from '../editor/download';
  import { editing } from '../editor/editing.svelte';
  import { startHash } from './entries.svelte';
  import { myLessons as t } from './messages/my-lessons';
  import type { OwnLessonList } from './own-lessons.svelte';

  const { list }: { list: OwnLessonList } = $props();
  const { session, runs } = getRunContext();
  let renaming = $state<{ id: string; title: string } | null>(null);

  function rename(event: SubmitEvent): void {
    event.preventDefault();
    if (renaming !== null) void list.rename(renaming.id, renaming.title);
    renaming = null;
  }

  function select(input: HTMLInputElement): void {
    input.focus();
    input.select();
  }

  function edit(id: string): void {
    editing.open(id);
    runs.openScenario(id);
  }
</script>

{#snippet fileActions(id: string, title: string)}
  <button type="button" onclick={() => downloadLesson(session, id)}>{t().download}</button>
  <button type="button" onclick={() => list.delete(id, title)}>{t().delete}</button>
{/snippet}

<section aria-labelledby="my-lessons" data-testid="my-lessons" tabindex="-1" {@attach keepFocus}>
  <h2 id="my-lessons">{t().heading}</h2>
  {#if list.entries.length + list.damaged.length === 0}
    <p>{t().empty}</p>
  {:else}
    <ul>
      {#each list.entries as entry (entry.id)}
        {@const { id, title, summary, language } = entry}
        <li>
          {#if renaming?.id === id}
            <form onsubmit={rename}>
              <input
                type="text"
                aria-label={t().titleLabel}
                required
                pattern=".*\S.*"
                maxlength={TITLE_LENGTH_MAX}
                bind:value={renaming.title}
                onkeydown={({ key }) => {
                  if (key === 'Escape') renaming = null;
                }}
                {@attach select}
              />
              <button type="submit" class="primary">{t().saveTitle}</button>
              <button type="button" onclick={() => (renaming = null)}>{common().cancel}</button>
            </form>
          {:else}
            <a href={startHash(entry)}>
              <b lang={foreign(language)}>{title}</b>
              <span lang={foreign(language)}>{summary}</span>
              <span>{t().facts(entry.minutes, modelOf(entry.modelId).name)}</span>
            </a>
            <div role="group" aria-label={t().actionsFor(title)}>
              <button type="button" onclick={edit.bind(null, id)}>{t().edit}</button>
              <button type="button" onclick={() => (renaming = { id, title })}>{t().rename}</button>
              <button type="button" onclick={() => list.duplicate(id)}>{t().duplicate}</button>
              {@render fileActions(id, title)}
            </div>
          {/if}
        </li>
      {/each}
      {#each list.damaged as { id, problem } (id)}
        <li>
          <p class="damaged">{t().damaged(id, problem)}</p>
          <div role="group" aria-label={t().actionsFor(id)}>{@render fileActions(id, id)}</div>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  section {
    margin-block: 28px;
    outline: none;
  }
  section:has(ul) {
    margin-top: 0;
  }
  h2 {
    margin: 0;
    font-size: var(--heading-s);
  }
  p {
    margin: 2px 0;
    color: var(--ink2);
  }
  ul {
    list-style: none;
    margin: var(--space-2) 0 0;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    padding: 10px var(--space-4);
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  a,
  .damaged {
    flex: 1 1 260px;
    display: grid;
    color: var(--ink);
    text-decoration: none;
  }
  a:hover b {
    text-decoration: underline;
  }
  span {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  div {
    display: flex;
    flex-wrap: wrap;
    margin-inline: -7px;
  }
  div button {
    padding-inline: 6px;
    border-color: transparent;
    background: none;
    color: var(--accent);
  }
  form {
    flex: 1;
    display: flex;
    gap: 6px;
  }
  input {
    flex: 1;
  }
</style>
