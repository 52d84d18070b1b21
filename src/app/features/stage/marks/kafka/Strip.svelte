<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../../ui/layout/epoch-look';
  import type { ControllerStrip } from '../../layout/kafka/strip';
  import Crown from '../../../space-time/marks/Crown.svelte';
  import Selectable from '../Selectable.svelte';
  import Rounds from './Rounds.svelte';

  interface Props {
    readonly mark: ControllerStrip;
    readonly scale: number;
    /** A sentence. */
    readonly label: string;
    readonly selected: boolean;
    readonly onselect: () => void;
  }
  const { mark, scale: k, label, selected, onselect }: Props = $props();

  const { box } = $derived(mark);
</script>

<Selectable {label} {box} touch="around" rx={6 * k} scale={k} {selected} {onselect}>
  <rect
    x={box.x}
    y={box.y}
    width={box.width}
    height={box.height}
    rx={6 * k}
    fill="var(--isr)"
    stroke="var({mark.state === null ? '--accent' : '--ink2'})"
    stroke-width={1.1 * k}
    stroke-dasharray={mark.state === null ? null : `${5 * k} ${4 * k}`}
  />
  <rect
    x={box.x}
    y={box.y}
    width={5 * k}
    height={box.height}
    rx={2 * k}
    fill={epochLook(mark.leaderEpoch).fill}
  />
  {#if mark.crown !== null}<Crown foot={mark.crown} scale={k} />{/if}
  <text x={mark.textX} y={mark.baseline} font-size={mark.font} class="mono" fill="var(--ink)"
    >{mark.text}</text
  >
  <Rounds rounds={mark.rounds} scale={k} />
</Selectable>
