<svelte:options namespace="svg" />

<script lang="ts">
  import { kafkaStage as t } from '../../messages/kafka-stage';
  import type { Selection } from '../../../../../core/model';
  import { reusedKeys } from '../../../../ui/layout/reused-keys';
  import type { ProduceRow, ProduceRequestsMark } from '../../layout/kafka/produce-requests';
  import type { StageLayout } from '../../layout/layout';
  import { grow } from '../../../../ui/layout/geometry';
  import Selectable from '../Selectable.svelte';
  import { markHasFocus } from '../walk';

  interface Props {
    readonly mark: ProduceRequestsMark;
    readonly layout: StageLayout;
    readonly patterns: string;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
  }
  const { mark, layout, patterns, selection, onselect }: Props = $props();

  const TONES: Readonly<Record<ProduceRow['tone'], string>> = {
    ok: '--ok',
    bad: '--bad',
    ink: '--ink',
    quiet: '--ink2',
  };
  const k = $derived(layout.scale);
  const font = $derived(11 * k);
  const keysOf = reusedKeys(markHasFocus);
  const keys = $derived(keysOf(mark.rows.map(({ request }) => request)));

  function fillOf(row: ProduceRow): string {
    if (row.red || row.field) return 'var(--bad-bg)';
    if (row.open) return `url(#${patterns}-tail)`;
    return row.current ? 'var(--isr)' : 'var(--surface)';
  }
</script>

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
<text
  x={mark.title.x}
  y={mark.title.y}
  font-size={layout.titleFont}
  font-weight="700"
  fill="var(--ink)">{mark.title.text}</text
>
{#each mark.heads as head (head.text)}
  <text x={head.x} y={head.y} text-anchor={head.anchor} font-size={font} fill="var(--ink2)"
    >{head.text}</text
  >
{/each}
{#if mark.rows.length === 0}
  <text x={mark.title.x} y={mark.title.y + 22 * k} font-size={font} fill="var(--ink2)"
    >{t().noneMadeYet}</text
  >
{/if}
{#if mark.more !== null}
  <text x={mark.more.x} y={mark.more.y} font-size={font} fill="var(--ink2)">{mark.more.text}</text>
{/if}
{#each mark.rows as row, place (keys[place])}
  <g transform="translate(0 {row.top})">
    <Selectable
      label={row.label}
      box={grow(row.box, -1 * k)}
      rx={3 * k}
      scale={k}
      selected={selection.kind === 'request' && selection.request === row.request}
      onselect={() => {
        onselect({ kind: 'request', request: row.request });
      }}
    >
      <g class:halo={row.open} stroke-width={3 * k}>
        {#if row.whole !== null}<title>{row.whole}</title>{/if}
        <rect
          x={row.box.x}
          y={row.box.y}
          width={row.box.width}
          height={row.box.height}
          fill={fillOf(row)}
          fill-opacity={row.open ? 0.4 : 1}
        />
        {#if row.red}
          <rect
            x={row.box.x}
            y={row.box.y}
            width={3.5 * k}
            height={row.box.height}
            fill="var(--bad)"
          />
        {/if}
        <text
          x={row.value.x}
          y={row.value.y}
          font-size={font}
          font-weight="700"
          class="mono"
          class:lost={row.lost && row.value.text.length > 1}
          fill="var({row.lost ? '--bad' : '--ink'})">{row.value.text}</text
        >
        <text x={row.acks.x} y={row.acks.y} font-size={font} class="mono" fill="var(--ink2)"
          >{row.acks.text}</text
        >
        {#if row.to !== null}
          <text x={row.to.x} y={row.to.y} font-size={font} class="mono" fill="var(--ink2)"
            >{row.to.text}</text
          >
        {/if}
        <text
          x={row.outcome.x}
          y={row.outcome.y}
          text-anchor="end"
          font-size={font}
          font-weight="700"
          class="mono"
          fill="var({TONES[row.tone]})">{row.outcome.text}</text
        >
        {#each [row.second, row.third] as line, index (index)}
          {#if line !== null}
            <text
              x={line.x}
              y={line.y}
              font-size={font}
              font-weight={row.red ? 700 : 400}
              fill="var({row.red || row.tone === 'bad' ? '--bad' : '--ink2'})">{line.text}</text
            >
          {/if}
        {/each}
      </g>
    </Selectable>
  </g>
{/each}

<style>
  text {
    pointer-events: none;
  }
  /* Not through a single letter: a struck c is an e. */
  .lost {
    text-decoration: line-through;
  }
  .halo text {
    stroke: var(--surface);
    paint-order: stroke;
    stroke-linejoin: round;
  }
</style>
