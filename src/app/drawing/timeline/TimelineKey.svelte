<script lang="ts">
  import { IMPORTANCE } from '../../../engine/importance';
  import EventGlyphs from './EventGlyphs.svelte';
  import { timeline as t } from './messages/timeline';

  /** What the marks above the bands mean. */
  const MARKS = ['highWatermark', 'isrShrank', 'isrGrew', 'elected', 'refused'] as const;
</script>

<ul aria-label={t().keyName}>
  {#each MARKS as mark (mark)}
    <li>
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
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 var(--space-4);
    margin: 0;
    padding: 2px var(--space-2) var(--space-2);
    color: var(--ink2);
    font-size: var(--text-xs);
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }
</style>
