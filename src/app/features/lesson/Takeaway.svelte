<script lang="ts">
  import t from '#texts/lesson-ending';
  import FurtherReading from './FurtherReading.svelte';
  import type { LessonEnding } from './lesson-ending.svelte';

  const { ending }: { ending: LessonEnding } = $props();
</script>

<div class="stack" data-testid="conclusion">
  <div role="status">
    <h2><span class="kicker">{t().takeawayLead}</span> {ending.conclusion?.takeaway}</h2>
  </div>
  <FurtherReading {ending} />
</div>

<style>
  h2 {
    --headline: calc(var(--reading) + 2px);
  }
</style>
