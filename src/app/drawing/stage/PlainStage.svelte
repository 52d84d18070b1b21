<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { FrameData } from '#worker/protocol/index';
  import { plainScene, type PlainScene } from './layout/plain';
  import { pictureBetween } from './layout/scene';
  import StageDrawing from './StageDrawing.svelte';

  /** A stage with only the brokers and their logs. It can animate between any two frames of a run. */
  interface Props {
    readonly frame: FrameData;
    readonly previous?: FrameData | null;
    /** The progress of the animation, from 0 at `previous` to 1 at `frame`. */
    readonly change?: number;
    readonly width: number;
    readonly height: number;
    readonly marks?: Snippet<[PlainScene]>;
  }
  const { frame, previous = null, change = 1, width, height, marks }: Props = $props();

  const scene = $derived(plainScene(frame, { width, height }));
  const from = $derived(previous === null ? scene : plainScene(previous, { width, height }));
  const isOver = $derived(change === 1);
  const picture = $derived(
    isOver
      ? scene.picture
      : pictureBetween({ from, to: scene, share: () => change, isLinear: true }),
  );
</script>

<StageDrawing
  layout={scene.layout}
  {picture}
  description={frame.sentence}
  phone={false}
  {width}
  {height}
>
  {@render marks?.(scene)}
</StageDrawing>
