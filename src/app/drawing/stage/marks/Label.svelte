<svelte:options namespace="svg" />

<script lang="ts">
  import type { Point } from '../../../ui/layout/geometry';
  import { LINE_HEIGHT, RING_WIDTH, SMALLEST_TYPE, type Label } from '../layout/labels';
  import { ringPath } from '../layout/paths';

  interface Props {
    readonly label: Label;
    /** Its corner, while it slides. */
    readonly at?: Point | null;
    readonly scale?: number;
    /** False leaves the tooltip to the mark around it. */
    readonly titled?: boolean;
  }
  const { label, at, scale = 1, titled = true }: Props = $props();

  const TINTS = {
    ink: 'surface',
    ink2: 'bg',
    accent: 'isr',
    ok: 'ok-bg',
    warn: 'warn-bg',
    bad: 'bad-bg',
  };

  const { box, lines, tone, look, ring } = $derived(label);
  const { width, height } = $derived(box);
  const rx = $derived(look === 'message' ? Math.min(14, height / 2) : 6);
  const fill = $derived(look === 'flag' ? tone : look === 'tag' ? 'surface' : TINTS[tone]);
  const middle = $derived((width + (ring === undefined ? 0 : RING_WIDTH)) / 2);
  const baseline = $derived((height - (lines.length - 1) * LINE_HEIGHT) / 2 + 5);
</script>

<g
  transform="translate({(at ?? box).x} {(at ?? box).y}){scale === 1 ? '' : ` scale(${scale})`}"
  data-testid={label.testId}
>
  {#if titled}<title>{label.tooltip}</title>{/if}
  {#if look === 'message'}<rect y="3" {width} {height} {rx} fill="#000" opacity="0.16" />{/if}
  {#if look !== 'plain'}
    <rect
      {width}
      {height}
      {rx}
      fill="var(--{fill})"
      stroke="var(--{look === 'tag' && tone === 'ink2' ? 'line2' : tone})"
      stroke-width={look === 'note' ? 1 : look === 'message' ? 2 : 1.5}
    />
  {/if}
  {#if ring !== undefined}
    {@const radius = height > 30 ? 10 : 6}
    {@const size = { radius, thickness: radius * 0.45 }}
    <g transform="translate(18 {height / 2})">
      <path d={ringPath({ ...size, share: 1 })} fill="var(--ring, var(--line2))" />
      <path d={ringPath({ ...size, share: ring })} fill="var(--{tone})" />
    </g>
  {/if}
  {#each lines as line, index (index)}
    <text
      x={middle}
      y={baseline + index * LINE_HEIGHT}
      font-size={SMALLEST_TYPE}
      font-weight={line.bold === true ? 600 : undefined}
      text-anchor="middle"
      fill="var(--{look === 'flag' ? 'on-accent' : (line.tone ?? 'ink')})"
    >
      {line.text}
    </text>
  {/each}
</g>
