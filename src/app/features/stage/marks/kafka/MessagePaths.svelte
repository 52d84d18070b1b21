<svelte:options namespace="svg" />

<script lang="ts">
  import { kafkaStage as t } from '../../messages/kafka-stage';
  import type { Selection } from '../../../../../core/model';
  import { reusedKeys } from '../../../../ui/layout/reused-keys';
  import type { MessagePathMarks } from '../../layout/kafka/message-paths';
  import { markHasFocus, walk } from '../walk';
  import MessagePath from './MessagePath.svelte';
  import MessageLabel from './MessageLabel.svelte';

  interface Props {
    readonly mark: MessagePathMarks;
    readonly scale: number;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
  }
  const { mark, scale: k, selection, onselect }: Props = $props();

  let group = $state<SVGGElement>();
  function onkey(key: string, target: SVGGElement): boolean {
    return walk(key, target, { group, home: group?.querySelector('[role="button"]') });
  }

  const keysOf = reusedKeys(markHasFocus);
  const keys = $derived(keysOf(mark.wires.map(({ key }) => key)));
  const first = $derived(mark.wires.find(({ message }) => message !== null)?.key);
</script>

<path
  d={mark.ways}
  fill="none"
  stroke="var(--line2)"
  stroke-width={1.2 * k}
  stroke-linejoin="round"
/>
<g role="group" aria-label={t().messagesOnTheirWay} bind:this={group}>
  {#each mark.wires as wire, place (keys[place])}
    <MessagePath
      mark={wire}
      scale={k}
      tabindex={wire.key === first ? 0 : -1}
      selected={selection.kind === 'message' && selection.message === wire.message}
      {onkey}
      onselect={(message: number) => {
        onselect({ kind: 'message', message });
      }}
    />
  {/each}
</g>
{#each mark.wires as wire, place (place)}<MessageLabel mark={wire} scale={k} />{/each}
{#each mark.more as { x, y, text }, place (place)}
  <text {x} {y} text-anchor="middle" font-size={11 * k} fill="var(--ink2)">{text}</text>
{/each}
{#if mark.line !== null}
  <text x={mark.line.x} y={mark.line.y} font-size={11 * k} fill="var(--ink2)">{mark.line.text}</text
  >
{/if}
