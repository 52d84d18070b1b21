<script lang="ts">
  import LegendButton from '../../ui/LegendButton.svelte';
  import type { ComparedMoment } from './compared-moments';

  /** Opens one legend for both stages. Kafka's marks include MiniKafka's. */
  const { moment }: { moment: ComparedMoment } = $props();
  const hasCluster = $derived(moment.sides.some(({ frame }) => frame.cluster !== undefined));
</script>

<LegendButton of={{ modelId: 'kafka', hasCluster }} />
