<script lang="ts">
  import type { LibraryEntry } from '../../../worker/protocol/library';
  import { getRunContext } from '../../run/context';
  import { answeredPredictions } from './answered-predictions';
  import { recap as t } from './messages/recap';

  const { lessons }: { lessons: readonly LibraryEntry[] } = $props();
  const { predictions } = getRunContext();
  const count = $derived(lessons.flatMap(({ recap }) => recap?.questions ?? []).length);
  const answered = $derived(answeredPredictions(lessons, predictions.firstAnswers));
  const wrong = $derived(answered.filter(({ isRight }) => !isRight));
</script>

<p>
  {answered.length === 0
    ? t().noneAnswered
    : t().predictionsSummary(answered.length, count, answered.length - wrong.length)}
</p>
{#if wrong.length > 0}
  <ul data-testid="wrong-predictions">
    {#each wrong as { lesson, ask, given, right, href }, index (index)}
      <li>
        <p>{ask}</p>
        <dl>
          <dt>{t().rightAnswer}</dt>
          <dd class="right">{right}</dd>
          <dt>{t().givenAnswer}</dt>
          <dd class="given">{given}</dd>
        </dl>
        <a {href}>{t().reviewQuestion(lesson.number)}</a>
      </li>
    {/each}
  </ul>
{/if}

<style>
  p {
    margin: 0;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    margin-top: var(--space-2);
    padding: 10px 14px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  dl {
    display: grid;
    grid-template-columns: max-content 1fr;
    gap: 2px var(--space-3);
    margin: 6px 0;
    font-size: var(--text-s);
  }
  dt {
    color: var(--ink2);
  }
  dd {
    margin: 0;
    font-weight: 600;
  }
  .given {
    color: var(--bad);
  }
  .right {
    color: var(--ok);
  }
  a {
    color: var(--accent);
  }
</style>
