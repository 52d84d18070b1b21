<svelte:options namespace="svg" />

<script lang="ts">
  import type { RecordValue } from '#core/log';
  import { Shapes } from '../../drawing';
  import { ARTBOARDS } from '../../drawing/layout';
  import { RECORDS } from '../../drawing/parts';
  import type { Box } from '../../ui/layout/geometry';

  /** The place in a log where a saved order should be. */
  const { order, box }: { order: RecordValue; box: Box | undefined } = $props();
</script>

{#if box !== undefined}
  {const { x, y, width, height } = $derived(box)}
  {const art = $derived(ARTBOARDS[height > 40 ? 'wide' : 'tall'])}
  <g data-testid="lost-order" transform="translate({x + width / 2} {y + height / 2})">
    <Shapes
      shapes={
        RECORDS.lost(art, { key: '', x, y }, { value: `${order}`, epoch: null, width, height })
          .shapes
      }
    />
  </g>
{/if}
