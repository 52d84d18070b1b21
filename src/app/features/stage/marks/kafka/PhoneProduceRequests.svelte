<svelte:options namespace="svg" />

<script lang="ts">
  import type { Selection } from '../../../../../core/model';
  import type { PhoneProduceMarks } from '../../layout/kafka/phone-produce-requests';
  import Selectable from '../Selectable.svelte';

  interface Props {
    readonly mark: PhoneProduceMarks;
    readonly scale: number;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
  }
  const { mark, scale: k, selection, onselect }: Props = $props();
</script>

<text
  x={mark.line.x}
  y={mark.line.y}
  font-size={mark.font}
  font-weight={mark.line.bad ? 700 : 400}
  fill="var({mark.line.bad ? '--bad' : '--ink2'})">{mark.line.text}</text
>
{#each mark.chips as { request, box, text, red, label } (request)}
  <Selectable
    {label}
    {box}
    touch="around"
    rx={box.height / 2}
    scale={k}
    selected={selection.kind === 'request' && selection.request === request}
    onselect={() => {
      onselect({ kind: 'request', request });
    }}
  >
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={box.height / 2}
      fill="var({red ? '--bad-bg' : '--surface'})"
      stroke="var({red ? '--bad' : '--ink2'})"
      stroke-width={1.1 * k}
    />
    <text
      x={box.x + 6 * k}
      y={mark.line.y}
      font-size={mark.font}
      class="mono"
      fill="var({red ? '--bad' : '--ink'})">{text}</text
    >
  </Selectable>
{/each}

<style>
  text {
    pointer-events: none;
  }
</style>
