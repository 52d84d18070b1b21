<script lang="ts">
  import { csvOf, GRADE_COLUMNS, type Grade } from '../../homework/class-list';
  import { getRunContext } from '../../../../app/run/context';
  import { saveFile } from '../../../../app/run/run-files';
  import { contentTitle } from '../../../../app/ui/routes/content-pages';
  import { homework as t } from './messages/homework';
  import TextPage from './TextPage.svelte';

  const { session, clearInputFailure } = getRunContext();
  let text = $state('');
  let grades = $state.raw<readonly Grade[]>([]);

  function grade(event: SubmitEvent): void {
    event.preventDefault();
    grades = [];
    clearInputFailure();
    void session.attempt(async () => {
      ({ grades } = await session.request({ type: 'grades', text }));
    });
  }

  function download(): void {
    // Without a byte order mark, Excel misreads names that are not ASCII.
    saveFile('grades.csv', new Blob(['\ufeff', csvOf(grades)], { type: 'text/csv' }));
  }
</script>

<TextPage title={contentTitle('grade')}>
  <p>{t().gradeText}</p>
  <form class="flow" onsubmit={grade}>
    <label class="field">
      {t().links}
      <textarea rows="7" required spellcheck="false" bind:value={text}></textarea>
    </label>
    <button type="submit" class:primary={grades.length === 0}>{t().grade}</button>
    {#if grades.length > 0}
      <button type="button" class="primary" onclick={download}>{t().download}</button>
    {/if}
  </form>
  <p class="muted">{t().trust}</p>
  {#if grades.length > 0}
    <table>
      <thead>
        <tr>
          {#each GRADE_COLUMNS as column (column)}<th scope="col" lang="en">{column}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each grades as row, at (at)}
          <tr>
            {#each GRADE_COLUMNS as column (column)}<td>{row[column]}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</TextPage>

<style>
  th {
    white-space: nowrap;
  }
</style>
