import type { BrokerState, KafkaState } from './state';

/** Every message and timer copies the state and a broker several times. Naming the fields is much faster than a spread. */

/** Makes the compiler insist on optional fields too. */
type EveryField<Type> = { [Field in keyof Required<Type>]: Type[Field] };

export function changedState(state: KafkaState, change: Partial<KafkaState>): KafkaState {
  const copy: EveryField<KafkaState> = {
    config: state.config,
    settings: state.settings,
    nowMs: state.nowMs,
    open: state.open,
    nextMessageId: state.nextMessageId,
    controller: state.controller,
    brokers: state.brokers,
    inFlight: state.inFlight,
    links: state.links,
    clients: state.clients,
    topology: state.topology,
  };
  return Object.assign(copy, change);
}

export function changedBroker(broker: BrokerState, change: Partial<BrokerState>): BrokerState {
  const copy: EveryField<BrokerState> = {
    brokerId: broker.brokerId,
    process: broker.process,
    lifecycle: broker.lifecycle,
    incarnation: broker.incarnation,
    brokerEpoch: broker.brokerEpoch,
    image: broker.image,
    minInsyncReplicas: broker.minInsyncReplicas,
    disk: broker.disk,
    replica: broker.replica,
    leading: broker.leading,
    fetcher: broker.fetcher,
    alter: broker.alter,
    timers: broker.timers,
    recoveryMs: broker.recoveryMs,
    heartbeatSentMs: broker.heartbeatSentMs,
    shutdownAsks: broker.shutdownAsks,
    previousBrokerEpoch: broker.previousBrokerEpoch,
    meters: broker.meters,
  };
  return Object.assign(copy, change);
}
