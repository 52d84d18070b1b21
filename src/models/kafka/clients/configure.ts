import type { ClientConfig } from '../../../core/clients-view';
import { CLIENTS_MAX } from '../../../core/limits';
import { InputError } from '../../../core/model';
import { EMPTY_TALLY } from '../../../core/tally';
import { emptyVector } from '../../../core/vector';
import { because, compare } from '../../../core/why';
import type { ConsumerSetup, InitialClients, ProducerSetup } from '../client-schemas';
import {
  problemText,
  resolveConsumerSettings,
  resolveProducerSettings,
  type SettingsProblem,
} from '../commands/client-settings';
import { clientCommands as t } from '../messages/client-commands';
import type { Sim } from '../sim';
import { initProducerId } from './producer/sequencing';
import { setSendInterval } from './producer/workload';
import { targetPartition } from '../topics/target';
import { CLIENT_RULES } from './rule-catalogue';
import type { Client, ClientsState, NetworkClient } from './state';
import { findClient, producerOf, updateConsumer, updateProducer } from './store';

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
};

/** Throws InputError if a run cannot start with these clients. */
export function checkInitialClients({ producers, consumers }: InitialClients): void {
  const names = [...producers, ...consumers].map(({ client }) => client);
  if (names.length > CLIENTS_MAX) throw new InputError('clients', t().tooManyClients(CLIENTS_MAX));
  const repeated = names.find((name, index) => names.indexOf(name) !== index);
  if (repeated !== undefined) throw new InputError('clients', t().nameTaken(repeated));
  for (const resolved of [
    ...producers.map(({ config = {} }) => resolveProducerSettings(config)),
    ...consumers.map(({ config = {} }) => resolveConsumerSettings(config)),
  ]) {
    if ('problem' in resolved) throw new InputError('clients', problemText(resolved.problem));
  }
}

function networkClient({ nowMs }: Sim, name: string, config: ClientConfig): NetworkClient {
  const refresh = { needed: true, notBeforeMs: nowMs, lastMs: nowMs, attempts: 0 };
  return { name, config, metadata: [], refresh, connections: [], reconnects: {} };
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
      ? because(CLIENT_RULES.timeouts, limit('>='))
      : because(
          CLIENT_RULES.settings,
          ...(reason === 'idempotenceLimitsInFlight' ? [limit('<=')] : []),
        );
  sim.emit({ type: 'ClientConfigRejected', client, problem }, why);
}

/** Creates a producer, or changes its settings or its rate. */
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
  sim.emit(
    {
      type: 'ClientConfigured',
      client: name,
      role: 'producer',
      created: existing === undefined,
      config,
      idempotent: settings['enable.idempotence'],
      intervalMs: producerOf(sim, name).intervalMs,
    },
    because(CLIENT_RULES.settings),
  );
}

/** Creates a consumer, or changes its settings or its polling. It keeps its partition and its position. */
export function configureConsumer(sim: Sim, setup: ConsumerSetup): void {
  const { client: name, polling } = setup;
  const existing = findClient(sim, name);
  const config = setup.config ?? existing?.config ?? {};
  const resolved = resolveConsumerSettings(config);
  if ('problem' in resolved) {
    reject(sim, name, resolved.problem);
    return;
  }
  const fresh = { config, settings: resolved.settings, exception: null, backoff: null };
  if (existing === undefined) {
    add(sim, {
      ...networkClient(sim, name, config),
      ...fresh,
      role: 'consumer',
      partition: targetPartition(sim, setup),
      polling: polling ?? false,
      poll: null,
      position: null,
      request: null,
      response: null,
      requestMs: sim.nowMs,
      records: [],
      read: 0,
    });
  } else updateConsumer(sim, name, polling === undefined ? fresh : { ...fresh, polling });
  sim.emit(
    {
      type: 'ClientConfigured',
      client: name,
      role: 'consumer',
      created: existing === undefined,
      config,
      idempotent: null,
      intervalMs: null,
    },
    because(CLIENT_RULES.position),
  );
}
