<svelte:options namespace="svg" />

<script lang="ts">
  import { linePath } from '#drawing/parts';
  import t from '#texts/space-time';
  import type { Selection } from '#sim/core/model';
  import type { Scene } from '../layout/scene';
  import { epochLook } from '#drawing/layout/epoch-look';
  import Pick from './Pick.svelte';

  interface Props {
    readonly scene: Scene;
    readonly scale: number;
    /** Frame at the playhead: what comes after it is drawn in outline. */
    readonly index: number;
    readonly patterns: string;
    readonly selection: Selection;
    readonly onpick: (selection: Selection, frame: number) => void;
    readonly coloursEpochs: boolean;
  }
  const { scene, scale: k, index, patterns, selection, onpick, coloursEpochs }: Props = $props();

  const FRAME: Selection = { kind: 'frame' };

  function isRecord(broker: number, offset: number): boolean {
    return (
      selection.kind === 'record' && selection.broker === broker && selection.offset === offset
    );
  }
</script>

{#each scene.flags as { frame, broker, highWatermark, box, stem } (frame)}
  {const later = $derived(frame > index)}
  {const text = $derived(`HW ${highWatermark}`)}
  <Pick
    label={t().highWatermarkLeader(highWatermark, broker)}
    shown={text}
    {box}
    reached={frame === index}
    selected={selection.kind === 'highWatermark' && frame === index}
    onpick={() => {
      onpick({ kind: 'highWatermark' }, frame);
    }}
  >
    <path d={linePath(stem)} stroke="var(--stage)" stroke-width={6 * k} />
    <path
      d={linePath(stem)}
      stroke="var(--accent)"
      stroke-width={3 * k}
      stroke-dasharray={later ? `${3 * k} ${2 * k}` : null}
    />
    {#if box !== null}
      <rect
        x={box.x}
        y={box.y}
        width={box.width}
        height={box.height}
        rx={4 * k}
        fill="var({later ? '--card' : '--accent'})"
        stroke="var(--accent)"
        stroke-dasharray={later ? `${3 * k} ${2 * k}` : null}
      />
      <text
        class="mono"
        x={box.x + box.width / 2}
        y={box.y + 12 * k}
        text-anchor="middle"
        font-size={11 * k}
        font-weight="700"
        fill="var({later ? '--accent' : '--on-accent'})"
      >
        {text}
      </text>
    {/if}
  </Pick>
{/each}
{#each scene.chips as chip (`${chip.frame} ${chip.broker}`)}
  {const { frame, broker, offset, box, text, isCut } = $derived(chip)}
  {const look = $derived(epochLook(chip.leaderEpoch, coloursEpochs))}
  {const later = $derived(frame > index)}
  <Pick
    label={chip.label}
    shown={text}
    {box}
    reached={frame === index}
    selected={isRecord(broker, offset)}
    onpick={() => {
      onpick(isCut ? { kind: 'broker', broker } : { kind: 'record', broker, offset }, frame);
    }}
  >
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={4 * k}
      fill={isCut || later ? 'var(--card)' : chip.isBelow ? look.fill : `url(#${patterns}-tail)`}
      stroke={isCut ? 'var(--bad)' : look.fill}
      stroke-width={2 * k}
      stroke-dasharray={later ? `${3 * k} ${2 * k}` : null}
    />
    {#if text !== ''}
      <text
        class="mono"
        x={box.x + box.width / 2}
        y={box.y + box.height / 2 + 4 * k}
        text-anchor="middle"
        font-size={11 * k}
        font-weight="700"
        stroke={chip.isBelow || isCut ? 'none' : 'var(--card)'}
        stroke-width={3 * k}
        fill={isCut ? 'var(--bad)' : chip.isBelow && !later ? look.onFill : 'var(--ink)'}
      >
        {text}
      </text>
    {/if}
    {#if isCut}
      <path
        d={linePath([
          { x: box.x - 4 * k, y: box.y + box.height + k },
          { x: box.x + box.width + 4 * k, y: box.y - k },
        ])}
        stroke="var(--bad)"
        stroke-width={1.8 * k}
      />
    {/if}
  </Pick>
{/each}
{#each scene.divergences as { frame, broker, box, text, label } (`${frame} ${label}`)}
  {const later = $derived(frame > index)}
  <Pick
    {label}
    shown={text}
    {box}
    reached={frame === index}
    selected={false}
    onpick={() => {
      onpick({ kind: 'broker', broker }, frame);
    }}
  >
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={9 * k}
      fill="var({later ? '--card' : '--bad-bg'})"
      stroke="var(--bad)"
      stroke-dasharray={later ? `${3 * k} ${2 * k}` : null}
    />
    <text
      x={box.x + box.width / 2}
      y={box.y + 13 * k}
      text-anchor="middle"
      font-size={11 * k}
      font-weight="600"
      fill="var(--bad)"
    >
      {text}
    </text>
  </Pick>
{/each}
{#each scene.records as { frame, box, text, isPartition, label } (frame)}
  {const later = $derived(frame > index)}
  <Pick
    {label}
    {box}
    reached={frame === index}
    selected={selection.kind === 'isr' && isPartition && frame === index}
    onpick={() => {
      onpick(isPartition ? { kind: 'isr', broker: null } : FRAME, frame);
    }}
  >
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={3 * k}
      fill="var(--card)"
      stroke="var({isPartition ? '--accent' : '--ink2'})"
      stroke-width={1.6 * k}
      stroke-dasharray={later ? `${3 * k} ${2 * k}` : null}
    />
    {#if text !== ''}
      <text
        class="mono"
        x={box.x + box.width / 2}
        y={box.y + 14 * k}
        text-anchor="middle"
        font-size={11 * k}
        font-weight="600"
        fill="var(--ink)"
      >
        {text}
      </text>
    {/if}
  </Pick>
{/each}

<style>
  text {
    paint-order: stroke;
    stroke-linejoin: round;
  }
</style>
