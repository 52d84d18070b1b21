<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../../messages/stage';
  import {
    SAMPLE_CARRIED,
    sampleFollowerState,
    sampleCell,
    sampleRound,
    sampleWatermark,
    sampleMessagePath,
    type MarkName,
  } from '../../layout/kafka/legend';
  import { polyline } from '../../layout/arrow';
  import Cell from '../Cell.svelte';
  import Crown from '../../../space-time/marks/Crown.svelte';
  import Divergence from '../Divergence.svelte';
  import LogEnd from '../LogEnd.svelte';
  import FollowerState from '../kafka/FollowerState.svelte';
  import Field from '../kafka/Field.svelte';
  import Notch from '../kafka/Notch.svelte';
  import Rounds from '../kafka/Rounds.svelte';
  import SessionBar from '../kafka/SessionBar.svelte';
  import Watermark from '../kafka/Watermark.svelte';
  import MessagePath from '../kafka/MessagePath.svelte';
  import MessageLabel from '../kafka/MessageLabel.svelte';
  import Shape from './Shape.svelte';

  const { name, patterns }: { name: MarkName; patterns: string } = $props();

  const nothing = (): void => undefined;
  const unused = (): boolean => false;
</script>

{#snippet cell(of: Partial<Parameters<typeof sampleCell>[0]>)}
  <Cell
    cell={sampleCell(of)}
    scale={1}
    {patterns}
    selected={false}
    onselect={nothing}
    onkey={unused}
  />
{/snippet}
{#snippet wire(of: Parameters<typeof sampleMessagePath>[0])}
  {@const mark = sampleMessagePath(of)}
  <path d={polyline(mark.way)} stroke="var(--line2)" stroke-width="1.2" />
  <MessagePath {mark} scale={1} selected={false} tabindex={-1} onselect={nothing} onkey={unused} />
  <MessageLabel {mark} scale={1} />
{/snippet}
{#if name === 'crown'}
  <Crown foot={{ x: 19, y: 19 }} scale={1.2} />
{:else if name === 'believes'}
  <Crown foot={{ x: 19, y: 19 }} scale={1.2} hollow />
{:else if name === 'solid'}
  {@render cell({})}
{:else if name === 'hatched'}
  {@render cell({ solid: false })}
{:else if name === 'cut'}
  {@render cell({ solid: false, ghost: true })}
{:else if name === 'notch'}
  {@render cell({ epoch: 1, text: '', value: '', box: { x: 28, y: 9, width: 20, height: 15 } })}
  {@render cell({ text: '', value: '', box: { x: 5, y: 9, width: 20, height: 15 } })}
  <Notch notch={{ epoch: 1, x: 26.5, y: 8, label: '' }} scale={1} />
{:else if name === 'end'}
  <LogEnd
    mark={{
      x: 6,
      top: 3,
      bottom: 23,
      textX: 12,
      hidden: false,
      lines: [{ y: 17, text: 'LEO 3' }],
    }}
    scale={1}
    fontSize={11}
  />
{:else if name === 'flag' || name === 'tick'}
  <Watermark
    mark={sampleWatermark(name === 'flag')}
    scale={1}
    sentence=""
    selected={false}
    onselect={nothing}
  />
{:else if name === 'differs'}
  <Divergence mark={{ key: '', x: 27, top: 1, bottom: 25, label: null }} scale={1} />
  <text x="32" y="17" font-size="12" font-weight="700" fill="var(--bad)">≠</text>
{:else if name === 'ring'}
  <FollowerState book={sampleFollowerState(0.35)} scale={1} />
{:else if name === 'unknown'}
  <FollowerState book={sampleFollowerState(null)} scale={1} />
{:else if name === 'request'}
  {@render wire({ look: 'request' })}
{:else if name === 'reply'}
  {@render wire({
    cells: [SAMPLE_CARRIED],
    words: { x: 24, y: 13, text: 'HW 1', anchor: 'start' },
  })}
{:else if name === 'refusal'}
  {@render wire({
    look: 'refusal',
    words: { x: 8, y: 13, text: t().error, anchor: 'start' },
  })}
{:else if name === 'slips'}
  {@render wire({
    look: 'records',
    done: [
      { x: 52, y: 20 },
      { x: 20, y: 20 },
    ],
  })}
{:else if name === 'held'}
  {@render wire({ bars: { x: 34, y: 20 } })}
{:else if name === 'lost'}
  {@render wire({ lost: { x: 34, y: 20 } })}
{:else if name === 'applied' || name === 'behind'}
  <Rounds rounds={[sampleRound(name === 'behind')]} scale={1} />
{:else if name === 'session' || name === 'fenced'}
  <SessionBar
    bar={{ x: 6, y: 9, width: 42, height: 8 }}
    left={name === 'fenced' ? null : 0.6}
    scale={1}
    {patterns}
  />
{:else if name === 'field'}
  <Field box={{ x: 4, y: 3, width: 46, height: 20 }} scale={1} />
{:else}
  <Shape {name} {patterns} />
{/if}
