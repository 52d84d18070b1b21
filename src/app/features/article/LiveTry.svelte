<script lang="ts">
  import { untrack } from 'svelte';
  import type { TryChart } from '../../../worker/protocol';
  import { setRunContext, type RunContext } from '../../run/context';
  import { formatRoute } from '../../ui/routes/route';
  import TryPanel from '../try-it/TryPanel.svelte';
  import TryLayout from './TryLayout.svelte';

  /** An article's Try it, once the simulator runs. */
  const { context, figure }: { context: RunContext; figure: HTMLElement } = $props();
  const link = $derived(figure.querySelector<HTMLAnchorElement>('a[data-position]'));
  const knownChart = $derived(JSON.parse(figure.dataset['try'] ?? 'null') as TryChart | null);
  const { session } = setRunContext(untrack(() => context));
  const { run, moment } = $derived(session);

  /** The figure's link opens the player at the reader's values. */
  function keepLink(): void {
    if (link !== null && run !== null) link.hash = formatRoute(run, null);
  }
</script>

<div {@attach keepLink}>
  {#if run?.tryIt && moment !== null}
    <TryLayout {run} {moment} headline={run.tryIt.result.headline}>
      <TryPanel tryIt={run.tryIt} {knownChart} isCompact />
    </TryLayout>
  {/if}
</div>
