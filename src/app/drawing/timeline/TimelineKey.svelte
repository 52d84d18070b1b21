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
    gap: 0 16px;
    margin: 0;
    padding: 2px 8px 8px;
    color: var(--ink2);
    font-size: 13px;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
