<script lang="ts">
  import { IMPORTANCE } from '#engine/importance';
  import EventGlyphs from './EventGlyphs.svelte';
  import t from '#texts/timeline';

  /** What the marks above the bands mean. */
  const MARKS = ['highWatermark', 'isrShrank', 'isrGrew', 'elected', 'refused'] as const;
</script>

<ul class="inline fine" aria-label={t().keyName}>
  {#each MARKS as mark (mark)}
    <li class="inline">
      <svg width="16" height="16" aria-hidden="true">
        <EventGlyphs
          marks={[{ mark, frame: 0, importance: IMPORTANCE.isr, x: 8 }]}
          y={8}
          isGraded={false}
        />
      </svg>
      {t()[`${mark}Key`]}
    </li>
  {/each}
</ul>

<style>
  ul {
    justify-content: center;
    gap: 0 var(--space-4);
    margin: 2px var(--space-2) var(--space-2);
  }
</style>
