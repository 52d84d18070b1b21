import type { PartitionIndex } from '../../core/ids';
import type { ClientsState } from './clients/state';
import type { BrokerState, KafkaState, ReplicaState } from './state';

/** Every message and timer copies the state and a broker or a replica several times. Naming the fields is much faster than a spread. */

/** Makes the compiler insist on optional fields too. */
type EveryField<Type> = { [Field in keyof Required<Type>]: Type[Field] };

export function changedState(state: KafkaState, change: Partial<KafkaState>): KafkaState {
  return Object.assign(copiedState(state, state.scope), change);
}

export function copiedState(state: KafkaState, scope: PartitionIndex): KafkaState {
  const copy: EveryField<KafkaState> = {
    config: state.config,
    settings: state.settings,
    layout: state.layout,
    scope,
    nowMs: state.nowMs,
    open: state.open,
    nextMessageId: state.nextMessageId,
    controller: state.controller,
    brokers: state.brokers,
    replicas: state.replicas,
    inFlight: state.inFlight,
    links: state.links,
    clients: state.clients,
    topology: state.topology,
  };
  return copy;
}

export function changedBroker(broker: BrokerState, change: Partial<BrokerState>): BrokerState {
  const copy: EveryField<BrokerState> = {
    brokerId: broker.brokerId,
    process: broker.process,
    lifecycle: broker.lifecycle,
    incarnation: broker.incarnation,
    brokerEpoch: broker.brokerEpoch,
    image: broker.image,
    timers: broker.timers,
    recoveryMs: broker.recoveryMs,
    heartbeatSentMs: broker.heartbeatSentMs,
    shutdownAsks: broker.shutdownAsks,
    cleanShutdown: broker.cleanShutdown,
    previousBrokerEpoch: broker.previousBrokerEpoch,
    meters: broker.meters,
  };
  return Object.assign(copy, change);
}

export function changedReplica(replica: ReplicaState, change: Partial<ReplicaState>): ReplicaState {
  const copy: EveryField<ReplicaState> = {
    brokerId: replica.brokerId,
    disk: replica.disk,
    highWatermark: replica.highWatermark,
    leader: replica.leader,
    leaderEpoch: replica.leaderEpoch,
    partitionEpoch: replica.partitionEpoch,
    minInsyncReplicas: replica.minInsyncReplicas,
    leading: replica.leading,
    fetcher: replica.fetcher,
    alter: replica.alter,
  };
  return Object.assign(copy, change);
}

export function changedClients(clients: ClientsState, change: Partial<ClientsState>): ClientsState {
  const copy: EveryField<ClientsState> = {
    all: clients.all,
    wakeMs: clients.wakeMs,
    tallies: clients.tallies,
    generatedValues: clients.generatedValues,
    nextProducerId: clients.nextProducerId,
    unconfirmed: clients.unconfirmed,
    busySockets: clients.busySockets,
    partialResponses: clients.partialResponses,
    parkedFetches: clients.parkedFetches,
  };
  return Object.assign(copy, change);
}
