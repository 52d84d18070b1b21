<svelte:options namespace="svg" />

<script lang="ts">
  import type { StageLayout } from '../layout/layout';
  import { secondsText } from '../../../ui/layout/text';

  interface Props {
    readonly fromMs: number;
    readonly toMs: number;
    readonly layout: StageLayout;
  }
  const { fromMs, toMs, layout }: Props = $props();

  const k = $derived(layout.scale);
  const x = $derived(layout.phone ? 20 * k : layout.client.x + 12 * k);
  const y = $derived(layout.flagY + 9.3 * k);
  const r = $derived(8.5 * k);
</script>

<circle cx={x} cy={y} {r} fill="var(--surface)" stroke="var(--ink2)" stroke-width={1.6 * k} />
<path
  d="M{x},{y - r * 0.65}V{y}H{x + r * 0.55}"
  fill="none"
  stroke="var(--ink2)"
  stroke-width={1.6 * k}
/>
<text
  x={x + r + 6 * k}
  y={y + layout.font * 0.36}
  font-size={layout.font}
  font-weight="700"
  class="mono"
  fill="var(--ink)">+{secondsText(toMs - fromMs)}</text
>
