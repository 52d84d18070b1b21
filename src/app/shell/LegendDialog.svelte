<script lang="ts">
  import { MarkList } from '../drawing/legend';
  import { getRunContext } from '../run/context';
  import { getUiContext } from '../ui/context';
  import Dialog from '../ui/Dialog.svelte';
  import type { LegendScope } from '../ui/dialogs.svelte';
  import { common } from '../ui/messages/common';

  const { of }: { of?: LegendScope | undefined } = $props();
  const { session } = getRunContext();
  const { dialogs } = getUiContext();
  const { run } = $derived(session);
  const scope = $derived(
    of ?? {
      modelId: run?.modelId ?? 'kafka',
      hasCluster: run !== null && run.partitions.length > 0,
    },
  );
</script>

<Dialog title={common().legend} onclose={dialogs.close} isWide>
  <MarkList {...scope} />
</Dialog>
