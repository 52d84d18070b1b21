/** The faults that the experiments and the what-ifs cause, and which commands count as a fault's repair. */
import { isEqual } from 'es-toolkit';
import { isWait, type Command, type CommandOf } from '#sim/core/command';
import type { FaultKind, FaultRules, PossibleFault } from '#sim/core/fault';
import type { BrokerId, EndPoint, Ms, NodeId } from '#base/ids';
import { type ClusterView } from '#sim/core/view';
import type { ZoneView } from '#sim/core/zone-view';
import { definitionOf } from './commands';
import { stallingDelayMs, type Disk } from './commands/log-dirs';
import type { KafkaConfig } from './config-schema';
import { settingsOf } from './defaults';

export const FAULT_RULES: FaultRules<KafkaConfig> = { faultOf, covers, partsOf };

type View = ClusterView<unknown>;

export const KAFKA_FAULTS = {
  crash: (view: View, node: NodeId) => fault({ type: 'crash', node }, view),
  shutdown: (view: View, broker: BrokerId) => fault({ type: 'shutdown', broker }, view),
  pause: (view: View, node: NodeId) => fault({ type: 'pause', node }, view),
  isolation: (view: View, node: NodeId) => fault({ type: 'disconnect', node, holds: true }, view),
  disconnection: (view: View, node: NodeId, peer: EndPoint) =>
    fault({ type: 'disconnect', node, peer, holds: true }, view),
  allConnectionsDropped: (node: NodeId) => fault({ type: 'disconnect', node }),
  slowLink: (from: EndPoint, to: EndPoint, delayMs: Ms) =>
    fault({ type: 'setLink', from, to, state: 'open', delayMs }),
  zoneFailure: ({ name: zone }: ZoneView) => fault({ type: 'failZone', zone }),
  slowDisk: (view: View, disk: Disk) =>
    fault({ type: 'slowLogDir', ...disk, delayMs: stallingDelayMs(view) }, view),
  fullDisk: (view: View, disk: Disk) => fault({ type: 'fillLogDir', ...disk }, view),
  failedDisk: (view: View, disk: Disk) => fault({ type: 'failLogDir', ...disk }, view),
  lostLog: (view: View, broker: BrokerId) => fault({ type: 'loseLog', broker }, view),
};

/** Without a view, a fault has no obstacle. */
function fault(command: Command, view?: View): PossibleFault {
  const definition = definitionOf(command);
  const { repair = [] } = definition?.fault?.(command) ?? {};
  return { command, repair, obstacle: (view && definition?.obstacle?.(command, view)) ?? null };
}

/** The repair follows from the command, because a run stores only that. A setting returns to its configured value. */
function faultOf(command: Command, config: KafkaConfig): FaultKind | null {
  const kind = definitionOf(command)?.fault?.(command) ?? null;
  if (command.type !== 'alterConfig') return kind;
  return { ...kind, repair: [{ ...command, value: configuredValue(command, config) }] };
}

function topicOf({ topic }: { topic?: string }, config: KafkaConfig) {
  return settingsOf(config).topics?.find(({ name }) => name === (topic ?? name));
}

/** The value that a topic's setting had when the run began. */
function configuredValue(command: CommandOf<'alterConfig'>, config: KafkaConfig): number {
  const topic = topicOf(command, config);
  if (command.name === 'retention.ms') return -1;
  if (command.name === 'min.insync.replicas') return (topic ?? config).minInsyncReplicas;
  return Number((topic ?? settingsOf(config)).uncleanLeaderElection ?? false);
}

function partsOf(repair: Command, { brokers }: KafkaConfig): readonly Command[] {
  if (repair.type !== 'reconnect') return [repair];
  const { node, peer } = repair;
  const peers: readonly EndPoint[] = peer === undefined ? [...brokers, 'controller'] : [peer];
  return peers
    .filter((other) => other !== node)
    .flatMap((other): Command[] => [
      { type: 'setLink', from: node, to: other, state: 'open' },
      { type: 'setLink', from: other, to: node, state: 'open' },
    ]);
}

function covers(command: Command, repair: Command, config: KafkaConfig): boolean {
  switch (repair.type) {
    case 'start':
      return concerns(command, ['start', 'restoreZone'], repair.node, config);
    // The end of a process also ends its pause, and does what its shutdown would.
    case 'resume':
      return concerns(command, ['resume', 'crash', 'failZone'], repair.node, config);
    case 'shutdown':
      return concerns(command, ['shutdown', 'crash', 'failZone'], repair.broker, config);
    case 'reconnect':
      return reconnects(command, repair.node, repair.peer);
    case 'setLink':
      if (command.type !== 'setLink') return reconnects(command, repair.from, repair.to);
      if (command.from !== repair.from || command.to !== repair.to) return false;
      return command.state === 'open' && (repair.delayMs !== null || command.delayMs === null);
    case 'startVoter':
      return command.type === 'restoreZone'
        ? command.zone === settingsOf(config).voters?.[repair.voter - 1]?.zone
        : command.type === 'startVoter' && command.voter === repair.voter;
    case 'repairLogDir':
      if (command.type !== 'repairLogDir') return false;
      return command.broker === repair.broker && (command.dir ?? 0) === (repair.dir ?? 0);
    case 'alterConfig':
      if (command.type !== 'alterConfig') return false;
      if (command.name !== repair.name || command.value !== repair.value) return false;
      return topicOf(command, config) === topicOf(repair, config);
    default:
      return !isWait(repair) && isEqual(command, repair);
  }
}

/** Whether a command has one of these types, and names a node or its zone. */
function concerns(
  command: Command,
  types: readonly Command['type'][],
  node: NodeId,
  config: KafkaConfig,
): boolean {
  if (!types.includes(command.type)) return false;
  if ('node' in command) return command.node === node;
  if (!('zone' in command)) return 'broker' in command && command.broker === node;
  if (node === 'controller') return false;
  return command.zone === settingsOf(config).zones?.[config.brokers.indexOf(node)];
}

/** Whether a command restores the link between two ends, or without `other` all the links of one. */
function reconnects(command: Command, one: EndPoint, other: EndPoint | undefined): boolean {
  if (command.type !== 'reconnect') return false;
  const { node, peer } = command;
  const names = (near: EndPoint | undefined, far: EndPoint | undefined): boolean =>
    node === near && (peer === undefined || peer === far);
  return names(one, other) || names(other, one);
}
