<svelte:options namespace="svg" />

<script lang="ts">
  import { LINE_HEIGHT, SMALLEST_TYPE, type Label } from '../layout/labels';
  import { ringPath } from '../layout/paths';

  interface Props {
    readonly label: Label;
    /** If false, the label has no tooltip, because the mark around it has one. */
    readonly titled?: boolean;
  }
  const { label, titled = true }: Props = $props();

  const TINTS = {
    ink: 'card',
    ink2: 'stage',
    accent: 'accent-bg',
    ok: 'ok-bg',
    warn: 'warn-bg',
    bad: 'bad-bg',
  };

  const { box, lines, tone, look } = $derived(label);
  // The ring is rounded to hundredths, about a pixel each, because every change repaints the stage.
  const ring = $derived(label.ring === undefined ? undefined : Math.round(label.ring * 100) / 100);
  const { width, height } = $derived(box);
  const { ringSize = 0, isRingAbove = false } = $derived(label);
  const left = $derived(isRingAbove ? 0 : ringSize);
  const top = $derived(isRingAbove ? ringSize : 0);
  const fill = $derived(
    look === 'flag' ? tone : look === 'tag' || look === 'plate' ? 'card' : TINTS[tone],
  );
  const middle = $derived((width + left) / 2);
  const baseline = $derived((height + top - (lines.length - 1) * LINE_HEIGHT) / 2 + 5);
</script>

<g transform="translate({box.x} {box.y})" opacity={label.opacity} data-testid={label.testId}>
  {#if titled}<title>{label.tooltip}</title>{/if}
  {#if look !== 'plain' && ring === undefined}
    <rect
      {width}
      {height}
      rx="7"
      fill="var(--{fill})"
      stroke="var(--{tone === 'ink2' || (look === 'note' && tone === 'ink') ? 'wire' : tone})"
      stroke-width={look === 'plate' ? 0 : look === 'note' ? 1 : 1.5}
    />
  {:else if ring !== undefined}
    {const size = $derived({ radius: ringSize * 0.36, thickness: ringSize * 0.17 })}
    <g
      data-testid="ring"
      transform="translate({(isRingAbove ? width : ringSize) / 2} {(isRingAbove
        ? ringSize
        : height) / 2})"
    >
      <path d={ringPath({ ...size, share: 1 })} fill="var(--ring, var(--line))" />
      <path
        d={ringPath({ ...size, share: ring })}
        fill="var(--{tone === 'warn' ? 'warn-mark' : tone})"
      />
    </g>
  {/if}
  {#each lines as line, index (index)}
    <text
      x={middle}
      y={baseline + index * LINE_HEIGHT}
      font-size={SMALLEST_TYPE}
      font-weight={line.bold === true ? 600 : undefined}
      text-anchor="middle"
      fill="var(--{look === 'flag'
        ? tone === 'accent'
          ? 'on-accent'
          : 'card'
        : (line.tone ?? 'ink')})"
    >
      {line.text}
    </text>
  {/each}
</g>
