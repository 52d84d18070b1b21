<svelte:options namespace="svg" />

<script lang="ts">
  import type { Selection } from '../../../core/model';
  import { shareUnchanged } from '../../run/structural-sharing';
  import type { Moment } from '../../run/moment';
  import { offsetLabels } from './layout/cells';
  import { clientMark } from './layout/client';
  import { logGrid } from './layout/columns';
  import { divergenceMarks } from './layout/divergence';
  import { enclosure } from './layout/enclosure';
  import { fetchMark } from './layout/fetch';
  import { highWatermark } from './layout/high-watermark';
  import { stageLayout, stageScale } from './layout/layout';
  import { miniMap } from './layout/mini-map';
  import { produceListMark, metadataMark } from './layout/side';
  import { isrSentence, watermarkSentence } from './layout/summary';
  import { tagRows } from './layout/tags';
  import Client from './marks/Client.svelte';
  import ClockMark from './marks/ClockMark.svelte';
  import Divergence from './marks/Divergence.svelte';
  import FetchMessage from './marks/FetchMessage.svelte';
  import Hatches from '../space-time/marks/Hatches.svelte';
  import HighWatermark from './marks/HighWatermark.svelte';
  import IsrEnclosure from './marks/IsrEnclosure.svelte';
  import IsrTags from './marks/IsrTags.svelte';
  import Lane from './marks/Lane.svelte';
  import ProduceList from './marks/ProduceList.svelte';
  import Metadata from './marks/Metadata.svelte';
  import MiniMap from './marks/MiniMap.svelte';

  interface Props {
    readonly moment: Moment;
    readonly width: number;
    readonly height: number;
    readonly scale?: number | undefined;
    readonly phone: boolean;
    readonly patterns: string;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
    readonly onwindow: ((offset?: number) => void) | undefined;
  }
  const { moment, width, height, scale, phone, patterns, selection, onselect, onwindow }: Props =
    $props();

  /** What is equal stays the same object from frame to frame, and what is drawn of it stays untouched. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const brokers = $derived(
    keep(
      'brokers',
      frame.view.brokers.map(({ brokerId }) => brokerId),
    ),
  );
  const layout = $derived(
    stageLayout({
      width,
      height,
      brokers,
      phone,
      scale: scale ?? stageScale({ width, height, phone }),
    }),
  );
  const grid = $derived(keep('grid', logGrid(moment, layout)));
  const tags = $derived(keep('tags', tagRows(moment, layout)));
  const client = $derived(keep('client', clientMark(moment, layout)));
  const fetch = $derived(keep('fetch', fetchMark(moment, layout)));
  const map = $derived(keep('map', miniMap(moment, layout, grid)));
  /** Outcomes show once the message has come back. */
  const ledger = $derived(
    keep(
      'ledger',
      produceListMark(moment.progress < 0.5 ? (moment.before ?? frame) : frame, layout),
    ),
  );
  const offsets = $derived(
    keep('offsets', layout.offsetsY === null ? [] : offsetLabels(grid, layout)),
  );
</script>

<Hatches id={patterns} scale={layout.scale} />
<IsrEnclosure
  mark={keep('enclosure', enclosure(moment, layout))}
  scale={layout.scale}
  forgotten={!frame.view.open}
  onselect={() => {
    onselect({ kind: 'isr', broker: null });
  }}
/>
{#if map !== null}<MiniMap mark={map} {layout} stage={patterns} {onwindow} />{/if}
{#each offsets as { offset, x }, place (place)}
  <text
    {x}
    y={layout.offsetsY}
    text-anchor="middle"
    font-size={11 * layout.scale}
    class="mono"
    fill="var(--ink2)">{offset}</text
  >
{/each}
{#if client !== null}<Client mark={client} {layout} />{/if}
{#if frame.event.type === 'ClockAdvanced'}
  <ClockMark fromMs={frame.event.fromMs} toMs={frame.event.toMs} {layout} />
{/if}
{#each layout.lanes as lane (lane.brokerId)}
  <Lane {moment} {layout} {lane} {grid} {patterns} {selection} {onselect} />
{/each}
<HighWatermark
  mark={keep('watermark', highWatermark(moment, layout, grid))}
  {layout}
  label={watermarkSentence(moment)}
  selected={selection.kind === 'highWatermark'}
  onselect={() => {
    onselect({ kind: 'highWatermark' });
  }}
/>
{#each divergenceMarks({ moment, layout, grid, tags }) as mark (mark.key)}
  <Divergence {mark} scale={layout.scale} />
{/each}
<IsrTags rows={tags} {layout} label={isrSentence(moment)} {selection} {onselect} />
{#if fetch !== null}<FetchMessage mark={fetch} {layout} />{/if}
<Metadata mark={keep('metadata', metadataMark(frame, layout))} {layout} />
<ProduceList mark={ledger} {layout} {selection} {onselect} />
