<svelte:options namespace="svg" />

<script lang="ts">
  import type { FollowerProgress } from '../layout/watermarks';
  import Texts from './Texts.svelte';

  /** A follower's progress bar. It is too thin to click, and selecting the follower shows the same facts. */
  const { progress }: { progress: FollowerProgress } = $props();

  const { box, state: status, texts, description } = $derived(progress);
  const color = $derived(status === 'slowest' ? 'var(--warn-mark)' : 'var(--accent)');
</script>

<g
  role="img"
  aria-label={description}
  opacity={progress.opacity}
  data-testid="progress-{progress.follower}"
  data-state={status}
  pointer-events="none"
>
  <rect
    x={box.x}
    y={box.y}
    width={box.width}
    height={box.height}
    rx={Math.min(3, box.height / 2)}
    fill={status === 'outside' ? 'var(--card)' : color}
    stroke={status === 'outside' ? color : undefined}
    stroke-dasharray={status === 'outside' ? '3 3' : undefined}
  />
  <Texts {texts} />
</g>
