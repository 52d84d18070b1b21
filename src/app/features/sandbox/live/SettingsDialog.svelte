<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClusterConfig } from '#core/model';
  import {
    resolveConsumerSettings,
    resolveProducerSettings,
  } from '#models/kafka/commands/client-settings';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../../run/context';
  import Dialog from '../../../ui/Dialog.svelte';
  import SegmentedSwitch from '../../../ui/SegmentedSwitch.svelte';
  import ConfigPanel from '../../configuration/ConfigPanel.svelte';
  import t from '#texts/live-sandbox';
  import { withKeys } from '../new-sandbox';
  import ClientSettings from './ClientSettings.svelte';
  import { currentConfig, type ShownFrame } from './current-config';
  import { rackWarning } from './read-setting';
  import { startSandbox } from './start-sandbox';

  /** Every setting of the clients and the cluster, under Kafka's names. */
  const { run, frame, onclose }: { run: RunInfo; frame: ShownFrame; onclose: () => void } =
    $props();
  const context = getRunContext();
  const { session, commands, clearInputFailure } = context;

  // The cluster keeps running behind the dialog, which must not reset what is being typed.
  const { modelId, config, producer, consumer } = untrack(() => ({
    modelId: run.modelId,
    config: currentConfig(run, frame),
    producer: frame.view.clients?.producers[0],
    consumer: frame.view.clients?.consumers[0],
  }));
  const parts = [
    ...(producer === undefined ? [] : (['producer'] as const)),
    ...(consumer === undefined ? [] : (['consumer'] as const)),
    'cluster' as const,
  ];
  let part = $state(parts[0] ?? 'cluster');

  async function start(next: ClusterConfig, title: string): Promise<void> {
    const fitted = withKeys(modelId, next, config);
    if (await startSandbox(context, { modelId, config: fitted }, { title })) onclose();
  }
</script>

<Dialog title={t().settings} {onclose}>
  {#if parts.length > 1}
    <SegmentedSwitch
      label={t().settings}
      options={parts.map((value) => ({ value, name: t()[value] }))}
      bind:value={part}
    />
  {/if}
  {#if producer !== undefined}
    <div hidden={part !== 'producer'}>
      <ClientSettings
        client={producer}
        resolve={resolveProducerSettings}
        onapply={(next) => {
          commands.perform({ type: 'configureProducer', client: producer.name, config: next });
          onclose();
        }}
      />
    </div>
  {/if}
  {#if consumer !== undefined}
    <div hidden={part !== 'consumer'}>
      <ClientSettings
        client={consumer}
        resolve={resolveConsumerSettings}
        optional={{ 'client.rack': (typed) => rackWarning(config, frame.view, typed) }}
        onapply={(next) => {
          commands.perform({ type: 'configureConsumer', client: consumer.name, config: next });
          onclose();
        }}
      />
    </div>
  {/if}
  <div hidden={part !== 'cluster'}>
    <ConfigPanel
      {modelId}
      {config}
      scenarioId={null}
      title={run.title}
      problem={session.failure?.field?.startsWith('config') === true ? session.failure : null}
      onedit={clearInputFailure}
      oncreate={(next: ClusterConfig, _: unknown, title: string) => void start(next, title)}
    />
  </div>
</Dialog>
