<script lang="ts">
  import { textOf, versionOfRun, type LogLine } from '../../../models/kafka/log-lines/line';
  import { logLinesOf } from '../../../models/kafka/log-lines/log-lines';
  import type { PanelProps } from '../../run/panel-props';
  import { brokerLog as t } from './messages/broker-log';

  const { run, moment }: PanelProps = $props();
  const { frame, before } = $derived(moment);
  const scene = $derived({
    event: frame.event,
    before: (before ?? frame).view,
    after: frame.view,
    version: versionOfRun(run.config),
    startMs: frame.startMs,
    partition: frame.partition,
  });
  const { lines, remark } = $derived(logLinesOf(scene));

  function placeOf({ node, file }: LogLine): string {
    if (file === 'producer.log') return t().producerLog;
    if (node === 'client') return file === 'stdout' ? t().toolOutput : t().consumerLog;
    return node === 'controller' ? t().controllerFile(file) : t().brokerFile(file, node);
  }
</script>

{#each lines as line, index (index)}
  {@const previous = lines[index - 1]}
  {#if previous === undefined || placeOf(previous) !== placeOf(line)}
    <p class="place">{placeOf(line)}</p>
  {/if}
  <pre lang="en"><samp>{textOf(line, scene)}</samp></pre>
{/each}
{#if remark !== null}<p>{t()[remark]}</p>{/if}
{#if lines.length > 0}<p>{t().versionNote(scene.version)}</p>{/if}

<style>
  p {
    margin: 6px 0 0;
    color: var(--ink2);
  }
  .place {
    color: var(--ink);
    font-weight: 600;
  }
  pre {
    margin: var(--space-1) 0 0;
    padding: 6px var(--space-2);
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  samp {
    font: var(--text-xs)/1.45 var(--mono);
    font-variant-ligatures: none;
  }
</style>
