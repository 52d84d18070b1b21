// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - PC-1 Idempotence and conflicting settings (ProducerConfig)
// - PC-2 Minimum delivery timeout (KafkaProducer)
// - CC-1 Consumer position (SubscriptionState)
//
// Kafka cannot reconfigure a producer, so new settings stand for replacing it. They apply once the batches already
// sent have an outcome, with a new producer id.

import type { ClientConfig } from '#sim/core/clients-view';
import { CLIENTS_MAX } from '#base/limits';
import { InputError } from '#base/input/input-error';
import { EMPTY_TALLY } from '#sim/core/tally';
import { emptyVector } from '#sim/core/vector';
import { because, compare } from '#sim/core/why';
import type { ConsumerSetup, InitialClients, ProducerSetup } from '../client-schemas';
import {
  problemText,
  resolveConsumerSettings,
  resolveProducerSettings,
  type SettingsProblem,
} from '../commands/client-settings';
import t from '#texts/client-commands';
import type { Sim } from '../sim';
import { initProducerId } from './producer/sequencing';
import { setSendInterval } from './producer/workload';
import type { Layout } from '../topics/layout';
import { missingTarget, targetPartition, targetTopic } from '../topics/target';
import { useTopicOf } from './network/metadata';
import type { Client, ClientsState, NetworkClient } from './state';
import { consumerOf, findClient, producerOf, updateConsumer, updateProducer } from './store';

const NO_CLIENTS: ClientsState = {
  all: [],
  wakeMs: null,
  tallies: [],
  generatedValues: 0,
  // Well above the ids that people type into hand-made requests.
  nextProducerId: 1_000,
  unconfirmed: [],
  busySockets: [],
  partialResponses: [],
  parkedFetches: [],
  gaps: [],
};

/** Throws InputError if a run cannot start with these clients. */
export function checkInitialClients(
  { producers, consumers }: InitialClients,
  layout: Layout,
): void {
  const clients = [
    ...producers.map((setup, at) => ({
      setup,
      field: `clients.producers[${at}]`,
      resolve: resolveProducerSettings,
    })),
    ...consumers.map((setup, at) => ({
      setup,
      field: `clients.consumers[${at}]`,
      resolve: resolveConsumerSettings,
    })),
  ];
  const names = new Set<string>();
  for (const { setup, field, resolve } of clients) {
    if (names.size === CLIENTS_MAX) throw new InputError(field, t().tooManyClients(CLIENTS_MAX));
    if (names.has(setup.client)) throw new InputError(field, t().nameTaken(setup.client));
    names.add(setup.client);
    const missing = missingTarget(layout, setup);
    if (missing !== null) throw new InputError(field, t().unknownTarget(setup.client, missing));
    const resolved = resolve(setup.config ?? {});
    if ('problem' in resolved)
      throw new InputError(
        `${field}.config.${resolved.problem.setting}`,
        problemText(resolved.problem),
      );
  }
}

function networkClient({ nowMs, state }: Sim, name: string, config: ClientConfig): NetworkClient {
  const refresh = { needed: true, notBeforeMs: nowMs, lastMs: nowMs, attempts: 0 };
  const usedTopics = state.layout.topics.length === 1 ? [0] : [];
  return { name, config, metadata: [], usedTopics, refresh, connections: [], reconnects: {} };
}

function add(sim: Sim, client: Client): void {
  const { replicas } = sim.state;
  const clients = sim.state.clients ?? { ...NO_CLIENTS, tallies: replicas.map(() => EMPTY_TALLY) };
  sim.update({ clients: { ...clients, all: [...clients.all, client] } });
}

function reject(sim: Sim, client: string, problem: SettingsProblem): void {
  const { setting, reason, value, allowed } = problem;
  const limit = (operator: '>=' | '<=') =>
    compare(setting, Number(value), operator, 'limit', Number(allowed));
  const why =
    reason === 'deliveryTimeoutTooShort'
      ? because('PC-2', limit('>='))
      : because('PC-1', ...(reason === 'idempotenceLimitsInFlight' ? [limit('<=')] : []));
  sim.emit({ type: 'ClientConfigRejected', client, problem }, why);
}

/** Creates a producer, or changes its settings, its rate, its topic or its keys. */
export function configureProducer(sim: Sim, setup: ProducerSetup): void {
  const { client: name } = setup;
  const existing = findClient(sim, name);
  const config = setup.config ?? existing?.config ?? {};
  const resolved = resolveProducerSettings(config);
  if ('problem' in resolved) {
    reject(sim, name, resolved.problem);
    return;
  }
  const { settings } = resolved;
  if (existing === undefined) {
    add(sim, {
      ...networkClient(sim, name, config),
      role: 'producer',
      settings,
      nextSettings: null,
      intervalMs: 0,
      nextSendMs: null,
      topic: targetTopic(sim, setup).name,
      keys: [],
      nextKey: 0,
      bumpedMs: null,
      records: emptyVector(),
      queues: sim.state.replicas.map(() => ({ first: null, size: 0 })),
      firstBlocked: 0,
      buffered: 0,
      batches: [],
      sequencing: [],
      sticky: [],
      lastFailure: null,
    });
    initProducerId(sim, name);
  } else {
    const isSame = JSON.stringify(settings) === JSON.stringify(existing.settings);
    updateProducer(sim, name, { config, nextSettings: isSame ? null : settings });
  }
  if (setup.intervalMs !== undefined) setSendInterval(sim, name, setup.intervalMs);
  if (setup.topic !== undefined) updateProducer(sim, name, { topic: setup.topic });
  if (setup.keys !== undefined) updateProducer(sim, name, { keys: setup.keys, nextKey: 0 });
  const { intervalMs, topic, keys } = producerOf(sim, name);
  sim.emit(
    {
      type: 'ClientConfigured',
      client: name,
      role: 'producer',
      created: existing === undefined,
      config,
      idempotent: settings['enable.idempotence'],
      intervalMs,
      ...(sim.state.replicas.length > 1 && { target: topic }),
      ...(keys.length > 0 && { keys }),
    },
    because('PC-1'),
  );
}

const FROM_LEADER = { readReplica: undefined, unusableReplica: undefined };

/** What a consumer has of a partition that it was just assigned. */
function assignment(sim: Sim, setup: ConsumerSetup) {
  const partition = targetPartition(sim, setup);
  return {
    partition,
    position: null,
    request: null,
    response: null,
    records: [],
    onlineReplicas: undefined,
    ...FROM_LEADER,
  };
}

/** Creates or changes a consumer, which then reads the target of `setup`. On the same partition it keeps its position. */
export function configureConsumer(sim: Sim, setup: ConsumerSetup): void {
  const { client: name, polling } = setup;
  const existing = findClient(sim, name);
  const config = setup.config ?? existing?.config ?? {};
  const resolved = resolveConsumerSettings(config);
  if ('problem' in resolved) {
    reject(sim, name, resolved.problem);
    return;
  }
  const { settings } = resolved;
  const keepsRack =
    existing?.role === 'consumer' && existing.settings['client.rack'] === settings['client.rack'];
  const fresh = {
    config,
    settings,
    exception: null,
    backoff: null,
    ...(!keepsRack && FROM_LEADER),
  };
  if (existing === undefined) {
    add(sim, {
      ...networkClient(sim, name, config),
      ...fresh,
      role: 'consumer',
      ...assignment(sim, setup),
      polling: polling ?? false,
      poll: null,
      requestMs: sim.nowMs,
      read: 0,
    });
  } else updateConsumer(sim, name, polling === undefined ? fresh : { ...fresh, polling });
  if (targetPartition(sim, setup) !== consumerOf(sim, name).partition) {
    updateConsumer(sim, name, assignment(sim, setup));
  }
  const { partition } = consumerOf(sim, name);
  useTopicOf(sim, name, partition);
  const { partitions } = sim.state.layout;
  const target = partitions.length > 1 ? partitions[partition]?.name : undefined;
  sim.emit(
    {
      type: 'ClientConfigured',
      client: name,
      role: 'consumer',
      created: existing === undefined,
      config,
      idempotent: null,
      intervalMs: null,
      ...(target !== undefined && { target }),
    },
    because('CC-1'),
  );
}
