<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../messages/stage';
  import { epochLook } from '../../../ui/layout/epoch-look';
  import type { StageLayout } from '../layout/layout';
  import type { MetadataMark } from '../layout/side';

  const { mark, layout }: { mark: MetadataMark; layout: StageLayout } = $props();

  const k = $derived(layout.scale);
  const font = $derived(layout.font);
  const down = $derived(font * 0.36);
  const longEpoch = $derived((mark.rows[0]?.box.width ?? 0) > 135 * k);
</script>

{#if layout.phone}
  <text x={mark.box.x} y={mark.box.y + 12 * k + down} font-size={font} fill="var(--ink2)"
    >{t().metadata}</text
  >
{:else}
  <rect
    x={mark.box.x}
    y={mark.box.y}
    width={mark.box.width}
    height={mark.box.height}
    rx={8 * k}
    fill="var(--surface)"
    stroke="var({mark.highlighted ? '--accent' : '--line2'})"
    stroke-width={(mark.highlighted ? 2 : 0.8) * k}
  />
  <text
    x={mark.box.x + 9 * k}
    y={mark.box.y + 18.5 * k}
    font-size={font}
    font-weight="700"
    fill="var(--ink)">{t().metadata}</text
  >
  {#if mark.note !== null}
    <text
      x={mark.box.x + 9 * k}
      y={mark.box.y + mark.box.height - 9 * k}
      font-size={11 * k}
      fill="var({mark.highlighted ? '--accent' : '--ink2'})">{mark.note}</text
    >
  {/if}
{/if}
{#each mark.rows as row (`${row.leaderEpoch} ${row.kind}`)}
  {@const now = row.kind === 'saved'}
  {@const ink = row.kind === 'former' ? 'var(--ink2)' : 'var(--ink)'}
  {@const middle = row.box.y + row.box.height / 2 + down}
  <rect
    x={row.box.x}
    y={row.box.y}
    width={row.box.width}
    height={row.box.height}
    rx={4 * k}
    fill="var({now ? '--isr' : '--bg'})"
    stroke="var({now ? '--accent' : row.kind === 'unsaved' ? '--bad' : '--line'})"
    stroke-width={(now ? 1.2 : 0.9) * k}
    stroke-dasharray={row.kind === 'unsaved' ? `${4 * k} ${3 * k}` : null}
  />
  <rect
    x={row.box.x}
    y={row.box.y}
    width={5 * k}
    height={row.box.height}
    rx={2 * k}
    fill={epochLook(row.leaderEpoch).fill}
  />
  {#if row.kind === 'unsaved'}
    <text x={row.box.x + 10 * k} y={middle} font-size={font} fill="var(--bad)">{t().notSaved}</text>
  {:else}
    <text
      x={row.box.x + 10 * k}
      y={middle}
      font-size={font}
      font-weight={now ? 700 : 400}
      fill={ink}>{t().leader2(row.leader)}</text
    >
  {/if}
  <text
    x={row.box.x + row.box.width - 6 * k}
    y={middle}
    text-anchor="end"
    font-size={font}
    class="mono"
    fill={ink}>{longEpoch ? t().epoch3 : 'e'}{row.leaderEpoch}</text
  >
{/each}
