<svelte:options namespace="svg" />

<script lang="ts">
  import type { Selection } from '../../../core/model';
  import { shareUnchanged } from '../../run/structural-sharing';
  import type { Moment } from '../../run/moment';
  import { offsetLabels } from './layout/cells';
  import { logGrid } from './layout/columns';
  import { divergenceMarks } from './layout/divergence';
  import { enclosure } from './layout/enclosure';
  import { followerStateMark } from './layout/kafka/follower-state';
  import { controllerMark } from './layout/kafka/controller';
  import { epochNotches } from './layout/kafka/epochs';
  import { fieldsIn } from './layout/kafka/fields-in-lane';
  import { focusOf } from './layout/kafka/focus';
  import { kafkaHead } from './layout/kafka/lane';
  import { kafkaLayout } from './layout/kafka/layout';
  import { parkedMarks } from './layout/kafka/parked';
  import { phoneProduceMarks } from './layout/kafka/phone-produce-requests';
  import { produceRequestsMark } from './layout/kafka/produce-requests';
  import { controllerStrip } from './layout/kafka/strip';
  import { kafkaLaneSentence, registrationSentence } from './layout/kafka/summary';
  import { maximalOutline } from './layout/kafka/maximal-outline';
  import { kafkaTags } from './layout/kafka/tags';
  import { watermark, watermarkThread } from './layout/kafka/watermarks';
  import { messagePathMarks } from './layout/kafka/message-paths';
  import { kafkaMiniMap } from './layout/kafka/mini-map';
  import { isrSentence, watermarkSentence } from './layout/summary';
  import Divergence from './marks/Divergence.svelte';
  import Hatches from '../space-time/marks/Hatches.svelte';
  import IsrEnclosure from './marks/IsrEnclosure.svelte';
  import IsrTags from './marks/IsrTags.svelte';
  import Lane from './marks/Lane.svelte';
  import MiniMap from './marks/MiniMap.svelte';
  import FollowerState from './marks/kafka/FollowerState.svelte';
  import Controller from './marks/kafka/Controller.svelte';
  import Field from './marks/kafka/Field.svelte';
  import KafkaHead from './marks/kafka/KafkaHead.svelte';
  import Notch from './marks/kafka/Notch.svelte';
  import Parked from './marks/kafka/Parked.svelte';
  import PhoneProduceRequests from './marks/kafka/PhoneProduceRequests.svelte';
  import ProduceRequests from './marks/kafka/ProduceRequests.svelte';
  import Strip from './marks/kafka/Strip.svelte';
  import Watermark from './marks/kafka/Watermark.svelte';
  import MessagePaths from './marks/kafka/MessagePaths.svelte';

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
  const size = $derived(scale === undefined ? {} : { scale });
  const layout = $derived(kafkaLayout({ width, height, brokers, phone, ...size }));
  const k = $derived(layout.scale);
  const grid = $derived(keep('grid', logGrid(moment, layout)));
  const tags = $derived(keep('tags', kafkaTags(moment, layout)));
  const map = $derived(keep('map', kafkaMiniMap(moment, layout, grid)));
  const panel = $derived(keep('panel', phone ? null : controllerMark(moment, layout)));
  const strip = $derived(keep('strip', phone ? controllerStrip(moment, layout) : null));
  const thread = $derived(keep('thread', watermarkThread(moment, layout, grid)));
  const maximal = $derived(maximalOutline(frame, layout));
  const focus = $derived(keep('focus', focusOf(moment)));
  const ledger = $derived(
    keep('promises', phone ? null : produceRequestsMark(frame, layout, focus)),
  );
  const wires = $derived(keep('wires', messagePathMarks(moment, layout, ledger?.rows)));
  const offsets = $derived(
    keep('offsets', layout.offsetsY === null ? [] : offsetLabels(grid, layout)),
  );
  const registered = $derived(registrationSentence(frame.view));
</script>

<Hatches id={patterns} scale={k} />
<IsrEnclosure
  mark={keep('enclosure', enclosure(moment, layout))}
  scale={k}
  forgotten={!frame.view.open}
  onselect={() => {
    onselect({ kind: 'isr', broker: null });
  }}
/>
{#if maximal !== null}
  <path
    d={maximal}
    fill="none"
    stroke="var(--accent)"
    stroke-width={1.6 * k}
    stroke-dasharray="{1.6 * k} {3.6 * k}"
    stroke-linecap="round"
  />
{/if}
{#if map !== null}<MiniMap mark={map} {layout} stage={patterns} {onwindow} />{/if}
{#each offsets as { offset, x }, place (place)}
  <text
    {x}
    y={layout.offsetsY}
    text-anchor="middle"
    font-size={11 * k}
    class="mono"
    fill="var(--ink2)">{offset}</text
  >
{/each}
{#each layout.lanes as lane (lane.brokerId)}
  <Lane
    {moment}
    {layout}
    {lane}
    {grid}
    {patterns}
    {selection}
    {onselect}
    label={kafkaLaneSentence(moment, lane.brokerId)}
  >
    {#snippet head()}
      {#each keep(`fields ${lane.brokerId}`, fieldsIn( focus, { layout, lane, grid } )) as box, index (index)}
        <Field {box} scale={k} />
      {/each}
      <KafkaHead
        head={keep(`head ${lane.brokerId}`, kafkaHead(moment, layout, lane))}
        {lane}
        {layout}
      />
      <FollowerState
        book={keep(`book ${lane.brokerId}`, followerStateMark(moment, layout, lane))}
        scale={k}
      />
    {/snippet}
  </Lane>
  {#each keep(`notches ${lane.brokerId}`, epochNotches( { moment, lane, grid } )) as notch (notch.epoch)}
    <Notch {notch} scale={k} />
  {/each}
  {#each keep(`parked ${lane.brokerId}`, parkedMarks(moment, layout, lane)) as mark (mark.follower)}
    <Parked
      {mark}
      scale={k}
      selected={selection.kind === 'parkedFetch' &&
        selection.broker === mark.broker &&
        selection.follower === mark.follower}
      onselect={() => {
        onselect({ kind: 'parkedFetch', broker: mark.broker, follower: mark.follower });
      }}
    />
  {/each}
{/each}
{#if thread !== null}
  <path
    class="thread"
    d="M{thread.x},{thread.from}V{thread.to}"
    stroke="var(--accent)"
    stroke-width={1.3 * k}
    stroke-dasharray="{1.4 * k} {3.4 * k}"
    stroke-linecap="round"
  />
{/if}
{#each layout.lanes as lane (lane.brokerId)}
  {@const tick = keep(`tick ${lane.brokerId}`, watermark({ moment, layout, lane, grid }))}
  {#if tick !== null}
    <Watermark
      mark={tick}
      scale={k}
      sentence={watermarkSentence(moment)}
      selected={selection.kind === 'highWatermark'}
      onselect={() => {
        onselect({ kind: 'highWatermark' });
      }}
    />
  {/if}
{/each}
{#each keep('divergence', divergenceMarks({ moment, layout, grid, tags })) as mark (mark.key)}
  <Divergence {mark} scale={k} />
{/each}
{#if ledger === null}
  <PhoneProduceRequests
    mark={keep('phone promises', phoneProduceMarks(frame, layout))}
    scale={k}
    {selection}
    {onselect}
  />
{:else}
  <ProduceRequests mark={ledger} {layout} {patterns} {selection} {onselect} />
{/if}
{#if panel !== null}
  <Controller mark={panel} {layout} {patterns} label={registered} {focus} {selection} {onselect} />
{/if}
{#if strip !== null}
  <Strip
    mark={strip}
    scale={k}
    label={registered}
    selected={selection.kind === 'controller'}
    onselect={() => {
      onselect({ kind: 'controller' });
    }}
  />
{/if}
<MessagePaths mark={wires} scale={k} {selection} {onselect} />
<IsrTags rows={tags} {layout} label={isrSentence(moment)} {selection} {onselect} />

<style>
  .thread {
    pointer-events: none;
  }
</style>
