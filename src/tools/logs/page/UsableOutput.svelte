<script lang="ts">
  import { logOverview } from '../explain/messages/log-overview';
  import { SINCE } from '../../../input/kafka-tools';
  import { logInput as t } from './messages/log-input';

  /** The commands that produce output which the page can read. */
  const { open = false }: { open?: boolean } = $props();

  const commands = $derived([
    [t().forDescribe, 'kafka-topics.sh --bootstrap-server localhost:9092 --describe'],
    [t().forKcat, 'kcat -L -b localhost:9092'],
    [t().forLogs, 'cat logs/server.log logs/state-change.log logs/controller.log'],
    [
      t().forDump,
      'kafka-dump-log.sh --cluster-metadata-decoder --files __cluster_metadata-0/00000000000000000000.log',
    ],
  ]);
</script>

<details {open}>
  <summary>{t().usableTitle}</summary>
  <p>{t().usableIntro}</p>
  <dl>
    {#each commands as [purpose, command] (command)}
      <dt>{purpose}</dt>
      <dd><code>{command}</code></dd>
    {/each}
  </dl>
  <p>{logOverview().olderTopics(SINCE.topicsWithBroker)}</p>
</details>

<style>
  summary {
    width: fit-content;
    padding: 6px 0;
    font-weight: 600;
    cursor: pointer;
  }
  p,
  dl {
    margin: var(--space-1) 0 0;
  }
  dt {
    margin-top: 10px;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  dd {
    margin: 3px 0 0;
  }
  code {
    display: block;
    padding: 7px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font: var(--text-xs)/1.5 var(--mono);
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
