import { MINIKAFKA_METRICS } from './metrics';
import { metricIndex } from '../../core/metric';
import type { Command, CommandType } from '../../core/command';
import type { SimulationEvent } from '../../core/event';
import type { StepNumber } from '../../core/ids';
import type { ClusterConfig, Model, StepContext } from '../../core/model';
import { emptyLog } from '../../core/log';
import { produce } from './rules/append';
import { checkConfig } from './config';
import { evolve } from './evolve';
import { sentenceOf } from './narration/events';
import { fetchFollowers } from './rules/fetch-round';
import { INVARIANTS } from './invariants';
import { promote, rejoin } from './rules/leadership';
import { openProducer, registerProducer } from './rules/producers';
import { read } from './rules/read';
import { refreshIsr } from './rules/refresh-isr';
import { removeFromIsr } from './rules/remove-from-isr';
import { openCluster, restartCluster } from './rules/restart';
import { advanceClock, notApplicable, truncateReplica } from './rules/small-commands';
import type { MiniKafkaState } from './state';
import { assertWellFormed } from './well-formed';
import { view } from './view';

const COMMANDS: readonly CommandType[] = [
  'produce',
  'fetchFollowers',
  'refreshIsr',
  'read',
  'advanceClock',
  'promote',
  'removeFromIsr',
  'rejoin',
  'restartCluster',
  'openProducer',
  'registerProducer',
];

function create(config: ClusterConfig): MiniKafkaState {
  checkConfig(config);
  const [leader = 0] = config.brokers;
  return {
    config,
    open: false,
    nowMs: config.startMs,
    leader,
    leaderEpoch: 0,
    isr: [],
    highWatermark: 0,
    replicas: config.brokers
      .toSorted((one, other) => one - other)
      .map((brokerId) => ({
        brokerId,
        log: emptyLog(),
        stampEpoch: 0,
        lastFetchMs: config.startMs,
      })),
    waiters: [],
    producers: [],
    saved: { leader, leaderEpoch: 0, identities: [] },
    tampered: false,
  };
}

function decide(turn: StepContext<MiniKafkaState>, command: Command): void {
  switch (command.type) {
    case 'produce':
      produce(turn, command);
      return;
    case 'fetchFollowers':
      fetchFollowers(turn, command);
      return;
    case 'advanceClock':
      advanceClock(turn, command);
      return;
    case 'refreshIsr':
      refreshIsr(turn, 'refresh');
      return;
    case 'removeFromIsr':
      removeFromIsr(turn, command);
      return;
    case 'promote':
      promote(turn, command);
      return;
    case 'rejoin':
      rejoin(turn, command);
      return;
    case 'restartCluster':
      restartCluster(turn, command);
      return;
    case 'read':
      read(turn, command);
      return;
    case 'registerProducer':
      registerProducer(turn, command);
      return;
    case 'openProducer':
      openProducer(turn, command);
      return;
    case 'truncateReplica':
      truncateReplica(turn, command);
      return;
    default:
      notApplicable(turn, command);
  }
}

/** The same turn, on which each event is written into the state by `evolve` before it becomes a frame. */
class EvolvingTurn implements StepContext<MiniKafkaState> {
  constructor(private readonly turn: StepContext<MiniKafkaState>) {}

  get state(): MiniKafkaState {
    return this.turn.state;
  }

  get step(): StepNumber {
    return this.turn.step;
  }

  write(state: MiniKafkaState): void {
    this.turn.write(state);
  }

  emit(event: SimulationEvent): void {
    this.turn.write(evolve(this.turn.state, event));
    this.turn.emit(event);
  }
}

/** MiniKafka, one replicated partition: every call is atomic, replication and time move only by command. */
export const miniKafka: Model<MiniKafkaState> = {
  id: 'minikafka',
  titleOf: () => 'MiniKafka',
  commands: COMMANDS,
  metrics: metricIndex(MINIKAFKA_METRICS),
  invariants: INVARIANTS,
  create,
  open: (turn) => {
    openCluster(new EvolvingTurn(turn), true);
  },
  decide: (turn, command) => {
    decide(new EvolvingTurn(turn), command);
  },
  view,
  assertWellFormed,
  sentenceOf,
  explainer: async () => (await import('./explain')).explain,
};
