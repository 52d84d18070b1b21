<script lang="ts">
  import type { Snippet } from 'svelte';
  import { brokerOf } from '../../../core/view';
  import type { FrameData } from '../../../worker/protocol';
  import { plainScene, type PlainScene } from './layout/plain';
  import { slidingOf } from './layout/scene';
  import StageDrawing from './StageDrawing.svelte';

  /** Only the brokers and their logs, on the way between any two frames of a run. */
  interface Props {
    readonly frame: FrameData;
    readonly previous?: FrameData | null;
    /** From 0 at `previous` to 1 at `frame`. */
    readonly change?: number;
    readonly width: number;
    readonly height: number;
    readonly marks?: Snippet<[PlainScene]>;
  }
  const { frame, previous = null, change = 1, width, height, marks }: Props = $props();

  const scene = $derived(plainScene(frame, { width, height }));
</script>

<StageDrawing
  layout={scene.layout}
  still={scene.still}
  sliding={slidingOf({ ...scene, shown: frame, previous }, change)}
  solidBelow={(brokerId: number) => brokerOf(frame.view, brokerId)?.highWatermark ?? 0}
  description={frame.sentence}
  phone={false}
  {change}
  {width}
  {height}
>
  {@render marks?.(scene)}
</StageDrawing>
