<script lang="ts">
  import { COURSE, lessonNumberOf } from '#content/course/order';
  import t from '#texts/shell';
  import type { RunInfo } from '#worker/protocol/index';
  import { compact } from '../../ui/compact';
  import { investigate } from '../chunks';

  /** The title of a lesson or a scenario, under its number and its model. */
  const { run }: { run: RunInfo } = $props();
  const lesson = $derived(lessonNumberOf(run.scenarioId ?? ''));
  const number = $derived(lesson > 0 ? t().lessonOf(lesson, COURSE.length) : run.scenarioNumber);
</script>

<p>
  {#if number !== null}<span data-testid="run-number">{number}</span> ·{/if}
  <span data-testid="run-model">{run.modelTitle}</span>
</p>
<!-- A compact window has the title in its top bar. -->
{#if !compact.current}<h1 data-testid="title">{run.title}</h1>{/if}
{#if investigate.module !== null}<investigate.module.Branches {run} />{/if}

<style>
  p {
    color: var(--ink2);
    font-size: var(--text-xs);
    font-weight: 600;
  }
  h1 {
    display: -webkit-box;
    margin-top: 2px;
    overflow: hidden;
    font-size: 19px;
    line-height: 1.25;
    letter-spacing: -0.015em;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
</style>
