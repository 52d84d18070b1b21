// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - 0.4 Commands, time and message delivery (BrokerMetadataPublisher.onMetadataUpdate)

import { dispatch, type CommandHandlers } from '#sim/core/command';
import { because } from '#sim/core/why';
import { phrasesOf } from '#base/i18n/phrases';
import { APPLICATION_HANDLERS } from './clients/commands';
import { missingBefore } from './clients/network/order';
import { runClients } from './clients/run';
import { definitionOf, type KafkaCommand } from './commands';
import kafkaRejections from '#texts/kafka-rejections';
import { arrive, isPaused, passTime } from './rules/clock';
import {
  isInState,
  isKnown,
  messageOf,
  nodePhrase,
  notApplicable,
  reject,
} from './rules/command-guards';
import { disconnect, hasKnownEnds, reconnect } from './rules/connections';
import { beginShutdown } from './rules/lifecycle';
import { delayMessage, dropMessage, reportDelivery, setLink } from './rules/links';
import { crash, loseCleanShutdownFile, loseLog, pause, resume, start } from './rules/process';
import { isPast, runUntil } from './rules/run-until';
import {
  sendDeleteRecords,
  sendProduce,
  sendToBroker,
  sendToController,
} from './rules/send-request';
import { setTimer } from './rules/timers';
import type { Sim } from './sim';
import {
  hasKnownTarget,
  targetPartition,
  targetPartitions,
  type TargetedCommand,
} from './topics/target';
import { ZONE_HANDLERS } from './zones/handlers';
import { mayStart, updateQuorum } from './zones/quorum';
import { LOG_DIR_HANDLERS } from './disks/handlers';
import { verifyReassignment } from './throttle/settings';

const reasons = phrasesOf(kafkaRejections);

/** What each command does. A request becomes a message; everything else happens at once. */
const HANDLERS: CommandHandlers<Sim, KafkaCommand> = {
  ...APPLICATION_HANDLERS,
  ...ZONE_HANDLERS,
  ...LOG_DIR_HANDLERS,

  produce: sendProduce,
  read(sim, { broker, offset, max, leaderEpoch = null, lastFetchedEpoch = null }) {
    sendToBroker(sim, broker, {
      api: 'Fetch',
      offset,
      max,
      currentLeaderEpoch: leaderEpoch,
      lastFetchedEpoch,
    });
  },
  listOffsets(sim, { broker, leaderEpoch = null }) {
    sendToBroker(sim, broker, { api: 'ListOffsets', currentLeaderEpoch: leaderEpoch });
  },
  offsetForLeaderEpoch(sim, { broker, leaderEpoch, currentLeaderEpoch = null }) {
    sendToBroker(sim, broker, {
      api: 'OffsetForLeaderEpoch',
      epoch: leaderEpoch,
      currentLeaderEpoch,
    });
  },

  advanceClock(sim, { type, ms, stopAfter, leaves }) {
    if (ms < 0) reject(sim, type, null, 'VALUE_ERROR');
    else passTime(sim, (sim.resumedFrom ?? sim.state).nowMs + ms, stopAfter, leaves);
  },
  runUntil(sim, command) {
    const { type, until, limitMs } = command;
    const broker = 'broker' in until ? until.broker : undefined;
    if (limitMs < 0 || isPast(sim, command)) reject(sim, type, null, 'VALUE_ERROR');
    else if (broker === undefined || isKnown(sim, type, broker)) runUntil(sim, command);
  },
  setTimer(sim, command) {
    const { type, node, timer, ms } = command;
    if (!isKnown(sim, type, node)) return;
    const { nowMs } = sim;
    const wanted = { node, name: timer, dueMs: nowMs + ms };
    if (!setTimer(sim, wanted, targetPartitions(sim, command)))
      notApplicable(sim, type, reasons.noTimer(timer));
    else sim.emit({ type: 'ClockAdvanced', fromMs: nowMs, toMs: nowMs }, because('0.4'));
  },

  crash(sim, command) {
    if (isInState(sim, command, 'up')) crash(sim, command.node, command.keep ?? null);
  },
  pause(sim, command) {
    if (isInState(sim, command, 'running')) pause(sim, command.node);
  },
  resume(sim, command) {
    if (isInState(sim, command, 'paused')) resume(sim, command.node);
  },
  start(sim, command) {
    if (isInState(sim, command, 'down') && mayStart(sim, command)) start(sim, command);
  },
  shutdown(sim, command) {
    if (isInState(sim, command, 'running')) beginShutdown(sim, command.broker);
  },

  disconnect(sim, command) {
    if (hasKnownEnds(sim, command)) disconnect(sim, command);
  },
  reconnect(sim, command) {
    if (hasKnownEnds(sim, command)) reconnect(sim, command);
  },
  setLink(sim, command) {
    const { type, from, to } = command;
    if (isKnown(sim, type, from) && isKnown(sim, type, to)) setLink(sim, command);
  },
  deliverMessage(sim, command) {
    const message = messageOf(sim, command);
    if (message === null) return;
    if (isPaused(sim.state, message.to)) {
      const receiver = message.to === 'client' ? reasons.theClient : nodePhrase(message.to);
      notApplicable(sim, command.type, reasons.takesLater(receiver));
      return;
    }
    const missing = missingBefore(sim.state, message);
    if (missing !== null) {
      notApplicable(sim, command.type, reasons.cannotOvertake(missing.id));
      return;
    }
    reportDelivery(sim, message);
    arrive(sim, message);
  },
  delayMessage(sim, command) {
    const message = messageOf(sim, command);
    if (message !== null) delayMessage(sim, message, command.ms);
  },
  dropMessage(sim, command) {
    const message = messageOf(sim, command);
    if (message !== null) dropMessage(sim, message);
  },

  alterConfig(sim, command) {
    sendToController(sim, { kind: 'AlterConfig', command });
  },
  electLeader(sim, command) {
    const content = {
      kind: 'ElectLeaders',
      request: sim.commandNumber,
      election: command.election,
    } as const;
    sendToController(sim, content, targetPartitions(sim, command));
  },
  reassign(sim, { replicas, throttle }) {
    sendToController(sim, {
      kind: 'AlterPartitionReassignments',
      request: sim.commandNumber,
      replicas,
      ...(throttle !== undefined && { throttle }),
    });
  },
  verifyReassignment,
  cancelReassignment(sim) {
    sendToController(sim, {
      kind: 'AlterPartitionReassignments',
      request: sim.commandNumber,
      replicas: null,
    });
  },
  deleteRecords: sendDeleteRecords,
  unregisterBroker(sim, { broker }) {
    sendToController(sim, { kind: 'UnregisterBroker', broker });
  },

  loseLog(sim, command) {
    if (isInState(sim, command, 'down')) loseLog(sim, command.broker);
  },
  loseCleanShutdownFile(sim, command) {
    if (isInState(sim, command, 'down')) loseCleanShutdownFile(sim, command.broker);
  },
};

export function decide(sim: Sim, command: TargetedCommand): void {
  const dependsOnClient = command.type === 'send' || command.type === 'configureConsumer';
  if (!dependsOnClient && !hasKnownTarget(sim, command)) return;
  const run = (): boolean => dispatch(HANDLERS, sim, command);
  const scope = definitionOf(command)?.scope;
  const isHandled =
    scope === 'partition' || scope === 'topic'
      ? sim.inPartition(targetPartition(sim, command), run)
      : run();
  if (!isHandled) notApplicable(sim, command.type, reasons.byItself);
  updateQuorum(sim);
  // The clock runs the clients itself, and may have stopped before their turn.
  if (command.type !== 'advanceClock' && command.type !== 'runUntil') runClients(sim);
}
