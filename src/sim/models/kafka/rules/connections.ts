// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - 0.4 Commands, time and message delivery (BrokerMetadataPublisher.onMetadataUpdate)

import type { CommandOf } from '#sim/core/command';
import type { EndPoint, NodeId } from '#base/ids';
import { linkOf, type LinkView } from '#sim/core/view';
import { because } from '#sim/core/why';
import { phrasesOf } from '#base/i18n/phrases';
import kafkaRejections from '#texts/kafka-rejections';
import type { Sim } from '../sim';
import { linkFaultsOf, setLinkFaults } from '../zones/network';
import { isKnown, notApplicable } from './command-guards';

const reasons = phrasesOf(kafkaRejections);

type ConnectionCommand = CommandOf<'disconnect' | 'reconnect'>;

/** Whether the command names two different, existing ends. If not, this emits the rejection. */
export function hasKnownEnds(sim: Sim, { type, node, peer }: ConnectionCommand): boolean {
  if (!isKnown(sim, type, node)) return false;
  if (peer !== node) return peer === undefined || isKnown(sim, type, peer);
  notApplicable(sim, type, reasons.sameEnds);
  return false;
}

/** Drops or holds everything that is sent between a node and its peers, in both directions, including messages in flight. */
export function disconnect(sim: Sim, command: CommandOf<'disconnect'>): void {
  const { node, peer = null, holds = false } = command;
  const peers = peer === null ? otherNodes(sim, node) : [peer];
  const isAffected = between(node, peers);
  const disconnected = (from: EndPoint, to: EndPoint): LinkView => {
    const delayMs = linkOf(sim.state, from, to)?.delayMs ?? null;
    return { from, to, state: 'cut', delayMs, ...(holds && { holds }) };
  };
  setLinkFaults(sim, [
    ...linkFaultsOf(sim.state).filter((link) => !isAffected(link)),
    ...peers.flatMap((other) => [disconnected(node, other), disconnected(other, node)]),
  ]);
  const lost = holds ? 0 : sim.loseQueues(isAffected).length;
  sim.emit({ type: 'ConnectionChanged', node, peer, connected: false, lost }, because('0.4'));
}

/** Removes every network fault between a node and its peers: disconnections, holds and delays. */
export function reconnect(sim: Sim, command: CommandOf<'reconnect'>): void {
  const { node, peer = null } = command;
  const isAffected = between(node, peer === null ? [...otherNodes(sim, node), 'client'] : [peer]);
  setLinkFaults(
    sim,
    linkFaultsOf(sim.state).filter((link) => !isAffected(link)),
  );
  sim.emit({ type: 'ConnectionChanged', node, peer, connected: true, lost: 0 }, because('0.4'));
}

function otherNodes(sim: Sim, node: NodeId): readonly NodeId[] {
  const nodes: NodeId[] = [...sim.state.brokers.map(({ brokerId }) => brokerId), 'controller'];
  return nodes.filter((other) => other !== node);
}

function between(node: NodeId, peers: readonly EndPoint[]) {
  return ({ from, to }: { from: EndPoint; to: EndPoint }): boolean =>
    (from === node && peers.includes(to)) || (to === node && peers.includes(from));
}
