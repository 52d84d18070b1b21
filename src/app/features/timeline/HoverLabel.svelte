<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { Overview } from '../../../worker/protocol';
  import { glyphOf } from './layout/glyphs';

  const {
    marks,
    hovered,
    until,
    beat,
  }: {
    marks: Overview['marks'];
    /** Frame under the pointer. */
    hovered: number | null;
    /** First frame that is not shown. */
    until: number;
    /** The beat at that frame, with its time. */
    beat: string | undefined;
  } = $props();

  const mark = $derived(
    hovered === null || hovered >= until
      ? null
      : (marks.find(({ frame }) => frame === hovered) ?? null),
  );
</script>

<p aria-hidden="true">
  {#if mark !== null}
    {t().frame2(mark.frame, glyphOf(mark.mark).words)}
  {/if}
  {#if beat !== undefined}{t().beat5} <b>{beat}</b>{/if}
</p>

<style>
  p {
    flex: 1;
    min-width: 0;
    margin: 0;
    text-align: right;
    padding: 0 0 0 12px;
    font-size: 12px;
    color: var(--ink2);
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
