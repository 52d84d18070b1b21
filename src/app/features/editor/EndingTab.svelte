<script lang="ts">
  import { tick } from 'svelte';
  import { roundedDuration } from '#i18n/words';
  import { lessonStepsOf } from '#lessons/check';
  import { withChallenge, withTakeaway } from '#lessons/ending';
  import { LESSON_TEXT_MAX } from '#lessons/lesson-limits';
  import { getRunContext } from '../../run/context';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/ending-form';
  import PlayheadFooter from './PlayheadFooter.svelte';
  import Problem from './Problem.svelte';

  /** The takeaway and the challenge. */
  const { editor }: { editor: LessonEditor } = $props();
  const { session } = getRunContext();
  const { lesson, review } = $derived(editor);
  const challenge = $derived(lesson.conclusion?.challenge);
  const problems = $derived(
    review.problems.filter(({ kind }) => kind === 'goal' || kind === 'challenge'),
  );
  const steps = $derived(
    lessonStepsOf(lesson).map(({ commandNumber, step: { label, name = label } }) => ({
      commandNumber,
      label,
      name: t().stepOption(name, roundedDuration(review.commands[commandNumber]?.endMs ?? 0)),
    })),
  );
  const start = $derived(steps.findLast(({ label }) => label === (challenge?.from ?? label)));
  const shownCommand = $derived(
    steps.find(({ commandNumber }) => commandNumber === editor.currentCommand)?.commandNumber ?? -1,
  );
  let from = $state<string | null>(null);
  let rejection = $state.raw<{ frame: number; from: string | null; reason: string } | null>(null);
  let goal = $state<HTMLElement>();

  type Text = 'task' | 'hint' | 'success';

  function typeTakeaway(takeaway: string): void {
    editor.type('takeaway', withTakeaway(lesson, takeaway));
  }

  function type(field: Text, value: string): void {
    if (challenge === undefined) return;
    editor.type(`challenge ${field}`, withChallenge(lesson, { ...challenge, [field]: value }));
  }

  async function makeGoal(): Promise<void> {
    await editor.edit(async () => {
      const choice = { frame: session.index, from };
      const id = await editor.savedId();
      const { proposed } = await session.request({ type: 'lessonChallenge', id, ...choice });
      rejection = 'reason' in proposed ? { ...choice, ...proposed } : null;
      if ('reason' in proposed) return { lesson };
      // Without a solution the goal is not shown, so such a challenge's texts describe the old goal.
      const { task, success } = challenge?.solution === undefined ? proposed.challenge : challenge;
      return { lesson: withChallenge(lesson, { ...proposed.challenge, task, success }) };
    });
    await tick();
    if (rejection === null) goal?.focus();
  }

  function reveal(element: HTMLElement): void {
    element.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet text(field: Text, label: string)}
  <label class="field">
    {label}
    <textarea
      rows="2"
      maxlength={LESSON_TEXT_MAX}
      bind:value={() => challenge?.[field] ?? '', type.bind(null, field)}
    ></textarea>
  </label>
{/snippet}

<label class="field">
  {t().takeawayLabel}
  <textarea
    rows="2"
    maxlength={LESSON_TEXT_MAX}
    placeholder={t().takeawayPlaceholder}
    bind:value={() => lesson.conclusion?.takeaway ?? '', typeTakeaway}
  ></textarea>
</label>
<h3>{t().challengeHeading}</h3>
{#if challenge !== undefined}
  {#each problems as problem, index (index)}<Problem {editor} {problem} />{/each}
  <div class="card stack" tabindex="-1" data-testid="editor-goal" bind:this={goal}>
    {#each review.goal as part, index (index)}<b>{t().goal(part)}</b>{/each}
    {#if start !== undefined}{t().startsAt(start.name)}{/if}
  </div>
  {@render text('task', t().taskLabel)}
  {@render text('hint', t().hintLabel)}
  {@render text('success', t().successLabel)}
  <div class="inline">
    <button
      type="button"
      onclick={() => editor.edit((old) => ({ lesson: withChallenge(old, null) }))}
    >
      {t().removeChallenge}
    </button>
  </div>
  <h3>{t().newGoalHeading}</h3>
{/if}
<p class="fine">{challenge === undefined ? t().challengeHint : t().newGoalHint}</p>
<div class="row">
  <label class="field">
    {t().startLabel}
    <select bind:value={from}>
      <option value={null}>{t().nearestStart}</option>
      {#each steps as { label, name } (label)}<option value={label}>{name}</option>{/each}
    </select>
  </label>
  <label class="field">
    {t().stateLabel}
    <select
      bind:value={() => shownCommand, (commandNumber: number) => void editor.show(commandNumber)}
    >
      <option value={-1} disabled>{t().atPlayhead}</option>
      {#each steps as { label, name, commandNumber } (label)}
        <option value={commandNumber}>
          {name}
        </option>
      {/each}
    </select>
  </label>
</div>
{#if rejection?.frame === session.index && rejection.from === from}
  <p class="callout error" role="alert" {@attach reveal}>{rejection.reason}</p>
{/if}
<PlayheadFooter action={t().makeGoal} onaction={makeGoal} />
