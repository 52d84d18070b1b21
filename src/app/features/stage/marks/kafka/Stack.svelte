<svelte:options namespace="svg" />

<script lang="ts">
  import { kafkaStage as t } from '../../messages/kafka-stage';
  import type { Selection } from '../../../../../core/model';
  import { epochLook } from '../../../../ui/layout/epoch-look';
  import type { FocusTarget } from '../../layout/kafka/focus';
  import type { StackMark } from '../../layout/kafka/stack';
  import Crown from '../../../space-time/marks/Crown.svelte';
  import Selectable from '../Selectable.svelte';
  import { walk } from '../walk';
  import Field from './Field.svelte';
  import Rounds from './Rounds.svelte';

  interface Props {
    readonly mark: StackMark;
    readonly scale: number;
    readonly font: number;
    readonly focus: readonly FocusTarget[];
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
    /** Where Escape leads to. */
    readonly home: () => Element | null;
  }
  const { mark, scale: k, font, focus, selection, onselect, home }: Props = $props();

  let group = $state<SVGGElement>();

  function onkey(key: string, target: SVGGElement): boolean {
    return walk(key, target, { group, home: home() });
  }
</script>

<g class="stack" role="group" aria-label={t().metadataLog2} bind:this={group}>
  {#each mark.lines as line (line.key)}
    {@const open = line.rows.length > 0}
    <Selectable
      label={line.label}
      box={line.box}
      rx={4 * k}
      scale={k}
      tabindex={-1}
      selected={selection.kind === 'metadata' && selection.offset === line.to}
      onselect={() => {
        onselect({ kind: 'metadata', offset: line.to });
      }}
      {onkey}
    >
      <rect
        x={line.box.x}
        y={line.box.y}
        width={line.box.width}
        height={line.box.height}
        rx={4 * k}
        fill="var({open ? '--isr' : '--bg'})"
        stroke="var({open ? '--accent' : '--line2'})"
        stroke-width={(open ? 1.1 : 0.8) * k}
      />
      {#if line.epoch !== null}
        <rect
          x={line.box.x}
          y={line.box.y}
          width={4.5 * k}
          height={line.box.height}
          rx={2 * k}
          fill={epochLook(line.epoch).fill}
        />
      {/if}
      <text
        x={line.number.x}
        y={line.number.y}
        font-size={font}
        font-weight="700"
        class="mono"
        fill="var(--ink)">{line.number.text}</text
      >
      {#if line.text !== null}
        <text x={line.text.x} y={line.text.y} font-size={font} fill="var(--ink2)"
          >{line.text.text}</text
        >
      {/if}
      {#each line.rows as row (row.name)}
        {#if focus.some((each) => each.kind === 'field' && each.id === row.id)}
          <Field
            box={{
              x: line.box.x + 6 * k,
              y: row.y - 11 * k,
              width: line.box.width - 8 * k,
              height: 14.5 * k,
            }}
            scale={0.4 * k}
          />
        {/if}
        <text x={row.nameX} y={row.y} font-size={font} fill="var(--ink2)">{row.name}</text>
        {#if row.crown !== null}<Crown foot={row.crown} scale={0.9 * k} />{/if}
        <text
          x={row.valueX}
          y={row.y}
          text-anchor="end"
          font-size={font}
          font-weight="700"
          class="mono"
          fill="var({row.bad ? '--bad' : '--ink'})">{row.value}</text
        >
      {/each}
    </Selectable>
  {/each}
</g>
<Rounds rounds={mark.rounds} scale={k} />

<style>
  text {
    pointer-events: none;
  }
</style>
