<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../messages/stage';
  import type { Selection } from '../../../../core/model';
  import type { StageLayout } from '../layout/layout';
  import type { ProduceListMark } from '../layout/side';
  import { reusedKeys } from '../../../ui/layout/reused-keys';
  import ProduceListRow from './ProduceListRow.svelte';
  import { markHasFocus } from './walk';

  interface Props {
    readonly mark: ProduceListMark;
    readonly layout: StageLayout;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
  }
  const { mark, layout, selection, onselect }: Props = $props();

  const k = $derived(layout.scale);
  const keysOf = reusedKeys(markHasFocus);
  const keys = $derived(keysOf(mark.rows.map(({ request }) => request)));
  const middle = $derived(mark.box.y + mark.box.height / 2 + layout.font * 0.36);
</script>

{#if !layout.phone}
  <rect
    x={mark.box.x}
    y={mark.box.y}
    width={mark.box.width}
    height={mark.box.height}
    rx={8 * k}
    fill="var(--surface)"
    stroke="var(--line2)"
    stroke-width={0.8 * k}
  />
{/if}
<text
  x={layout.promises.x + (layout.phone ? 0 : 9 * k)}
  y={layout.phone ? middle : mark.box.y + 18.5 * k}
  font-size={layout.font}
  font-weight={layout.phone ? 400 : 700}
  fill="var({layout.phone ? '--ink2' : '--ink'})">{t().promises}</text
>
{#if mark.rows.length === 0}
  <text
    x={mark.box.x + (layout.phone ? 0 : 9 * k)}
    y={layout.phone ? middle : mark.box.y + 42 * k}
    font-size={layout.font}
    fill="var(--ink2)">{t().noneMadeYet}</text
  >
{/if}
{#if mark.more > 0}
  <text
    x={mark.box.x + (layout.phone ? 0 : 9 * k)}
    y={mark.moreY + layout.font * 0.36}
    font-size={11 * k}
    fill="var(--ink2)">{mark.moreText}</text
  >
{/if}
{#each mark.rows as row, place (keys[place])}
  <ProduceListRow
    {row}
    {layout}
    selected={selection.kind === 'request' && selection.request === row.request}
    onselect={() => {
      onselect({ kind: 'request', request: row.request });
    }}
  />
{/each}
