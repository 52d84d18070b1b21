<script lang="ts">
  import { DRILLS } from '../content/drills';
  import drillTexts from '#texts/drill-texts';
  import Drill from './Drill.svelte';
  import { drillHash, randomDrillHash } from './drill-links';
  import { DrillRecord } from './drill-record';
  import DrillFrame from './DrillFrame.svelte';
  import type { KnownDrill } from './known-drill';
  import drillReveal from '#texts/drill-reveal';
  import t from '#texts/drills';

  /** A drill that was opened from the list. */
  const { drill, variant }: { drill: KnownDrill; variant: number } = $props();
  const number = $derived(DRILLS.findIndex(({ id }) => id === drill.id) + 1);
  const next = $derived(DRILLS[number]);
  const record = $derived(new DrillRecord(drill.id, String(variant)));
</script>

{#key record}
  <DrillFrame
    title={t().numbered(number, drillTexts()[`${drill.id}.title`])}
    detail={t().version(drill.version)}
    back={{ href: '#/drills', label: t().allDrills }}
  >
    <Drill {drill} {record}>
      <button type="button" onclick={() => (location.hash = randomDrillHash(drill.id))}>
        {drillReveal().anotherVariant}
      </button>
      {#if next !== undefined}<a href={drillHash(next.id)}>{drillReveal().nextDrill}</a>{/if}
    </Drill>
  </DrillFrame>
{/key}
