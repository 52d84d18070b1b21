// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - FF-1 Follower fetch request (RemoteLeaderEndPoint.buildFetch)
// - ST-3 Committed and maximal ISR (Partition.prepareIsrExpand)
// - FN-1 Broker heartbeat (BrokerLifecycleManager)
// - RA-1 Requesting a reassignment (ReplicationControlManager.alterPartitionReassignments)
// - RA-7 Cancelling a reassignment (PartitionReassignmentRevert)
// - LS-2 Deleting records (Partition.deleteRecordsOnLeader)
// - 0.4 Commands, time and message delivery (BrokerMetadataPublisher.onMetadataUpdate)
// - PC-5 Source of client metadata (NetworkClient)

import { linkOf } from '#sim/core/view';
import { holdsMessages } from '#sim/core/link';
import t from '#texts/kafka-facts';
import { labelText } from '../narration/message-label';
import { braces, messageNamed, milliseconds, nodeNamed, series } from '#base/i18n/words';
import type { Explanation, Fact } from '#sim/core/model';
import { because, type Why } from '#sim/core/why';
import { summaryOf } from '../message-summary';
import {
  partsOf,
  type Content,
  type FetchResponse,
  type FetchRequest,
  type Message,
} from '../protocol';
import { isAboutPartitions } from '../message-view';
import type { MetadataImage } from '../metadata-image';
import targets from '#texts/targets';
import type { PartitionIndex } from '#base/ids';
import { missingBefore, whyWithheld } from '../clients/network/order';
import type { KafkaState } from '../state';
import { fact, registrationFacts, shortRegistration, timeFact, word } from './facts';
import { untilMs } from './words';
import { findMessage } from '../in-flight';
import { partitionLayout, partitionOf, scopedTo, topicLayout } from '../topics/scope';

/** What a message is, what it carries and when it arrives. Null when it is not on its way. */
export function explainMessage(state: KafkaState, id: number): Explanation | null {
  const message = findMessage(state.inFlight, id);
  if (message === undefined) return null;
  const { from, to, sentMs, dueMs } = message;
  const parts = partsOf(message);
  const { content } = parts.find(({ partition }) => partition === state.scope) ?? message;
  const names = parts.map(({ partition }) => nameOf(state, partition));
  const missing = missingBefore(state, message);
  const due =
    dueMs === null ? fact('due', word('not while it is held')) : timeFact('due', dueMs, state);
  return {
    sentence: t().message(
      messageNamed(content.kind),
      nodeNamed(from),
      nodeNamed(to),
      labelText(summaryOf(content)),
      whenOf(state, message),
    ),
    why:
      missing !== null && (missing.isLost || message.behind !== undefined)
        ? whyWithheld(message, missing)
        : whyOf(content),
    notes: parts.length > 1 ? [t().coversPartitions(series(names))] : [],
    facts: [...carriedByParts(state, message), timeFact('sent', sentMs, state), due],
  };
}

function nameOf(state: KafkaState, partition: PartitionIndex): string {
  return partitionLayout(scopedTo(state, partition)).name;
}

/** With several partitions, each field is preceded by the name of its partition. */
function carriedByParts(state: KafkaState, message: Message): readonly Fact[] {
  const { content } = message;
  if (state.replicas.length === 1) return carried(state, content);
  if (content.kind === 'Metadata' || content.kind === 'ClientMetadataReply')
    return describedPartitions(state, content);
  if (content.kind === 'AlterConfig')
    return under(topicLayout(scopedTo(state, message.partition)).name, carried(state, content));
  if (!isAboutPartitions(content)) return carried(state, content);
  return partsOf(message).flatMap((part) =>
    under(nameOf(state, part.partition), carried(scopedTo(state, part.partition), part.content)),
  );
}

function under(subject: string, facts: readonly Fact[]): readonly Fact[] {
  return facts.map(({ name, value }) => ({ name: targets().about(subject, name), value }));
}

/** Metadata describes every partition, so each gets one line. */
function describedPartitions(
  state: KafkaState,
  content: Extract<Content, { kind: 'Metadata' | 'ClientMetadataReply' }>,
): readonly Fact[] {
  const lines = (values: readonly string[]) =>
    values.map((value, partition) => ({ name: nameOf(state, partition), value }));
  if (content.kind === 'ClientMetadataReply') {
    return lines(
      content.partitions.map(({ leader, leaderEpoch }) =>
        t().shortLeader(leader ?? word('nobody'), leaderEpoch),
      ),
    );
  }
  const { image } = content;
  return imageFacts(image, lines(image.partitions.map(shortRegistration)));
}

function imageFacts(
  { offset, brokers }: MetadataImage,
  partitions: readonly Fact[],
): readonly Fact[] {
  const fenced = brokers.filter((broker) => broker.fenced).map(({ brokerId }) => brokerId);
  return [
    fact('metadata up to', offset - 1),
    ...partitions,
    fact('fenced brokers', braces(fenced)),
  ];
}

/** When a message arrives, or what keeps it from arriving. */
export function whenOf(state: KafkaState, message: Message): string {
  const { from, to, dueMs } = message;
  const missing = missingBefore(state, message);
  if (missing?.isLost === true) return t().behindLost(missing.id);
  if (dueMs === null) return t().isHeld;
  if (holdsMessages(linkOf(state, from, to))) return t().heldThere;
  const receiver = state.brokers.find(({ brokerId }) => brokerId === to);
  const process = to === 'controller' ? state.controller.process : receiver?.process;
  if (process === 'paused') return t().receiverPaused;
  if (process === 'crashed' || process === 'stopped') return t().receiverDown;
  if (missing !== null) return t().behindEarlier(missing.id);
  return t().arrives(untilMs(dueMs, state.nowMs));
}

function whyOf(content: Content): Why {
  switch (content.kind) {
    case 'Fetch':
      return because('FF-1');
    case 'FetchReply':
    case 'ProduceReply':
    case 'ClientReply':
    case 'AlterPartitionReassignmentsReply':
    case 'DeleteRecordsReply':
    case 'ElectLeadersReply':
      return content.why;
    case 'AlterPartitionReassignments':
      return because(content.replicas === null ? 'RA-7' : 'RA-1');
    case 'DeleteRecords':
      return because('LS-2');
    case 'AlterPartition':
      return because('ST-3');
    case 'Metadata':
      return because('0.4');
    case 'Heartbeat':
      return because('FN-1');
    case 'ClientMetadata':
    case 'ClientMetadataReply':
      return because('PC-5');
    default:
      return because('0.4');
  }
}

/** The fields of a follower's fetch (FF-1). */
export function fetchFacts(request: FetchRequest): readonly Fact[] {
  return [
    fact('fetch offset', request.fetchOffset),
    fact('leader epoch', request.leaderEpoch),
    fact('last fetched epoch', request.lastFetchedEpoch),
    fact('broker epoch', request.brokerEpoch),
  ];
}

function replyFacts({ error, batches, highWatermark, diverging }: FetchResponse): readonly Fact[] {
  if (error !== null) return [fact('error', error)];
  if (diverging !== null) {
    return [
      fact('diverging epoch', diverging.epoch),
      fact('epoch end offset', diverging.endOffset),
    ];
  }
  const first = batches[0]?.baseOffset ?? null;
  const end = batches.at(-1)?.nextOffset ?? null;
  const records = first === null || end === null ? word('none') : t().range(first, end - 1);
  const values = batches.flatMap((batch) => batch.values.map((value) => value ?? 'null'));
  return [
    fact('offsets', records),
    ...(values.length === 0 ? [] : [fact('values', values.slice(0, 8).join(' '))]),
    fact('high watermark', highWatermark),
  ];
}

function errorOr(error: string | null, facts: readonly Fact[]): readonly Fact[] {
  return error === null ? facts : [fact('error', error)];
}

function carried(state: KafkaState, content: Content): readonly Fact[] {
  switch (content.kind) {
    case 'Produce': {
      const { values, acksWord, timeoutMs, producer, request } = content;
      return [
        fact('values', values.map((value) => value ?? 'null').join(' ')),
        fact('acks', acksWord),
        fact('timeout', milliseconds(timeoutMs)),
        fact('producer id', producer?.producerId ?? null),
        fact('producer epoch', producer?.producerEpoch ?? null),
        fact('sequence', producer?.sequence ?? null),
        fact('leader epoch', word('not in the request')),
        ...(content.client === undefined ? [fact('command', request)] : []),
      ];
    }
    case 'ProduceReply':
      return errorOr(content.error, [
        fact('base offset', content.baseOffset),
        fact('acks', content.acks),
        fact('duplicate', content.duplicate ? word('yes') : word('no')),
      ]);
    case 'Fetch':
      return fetchFacts(content.request);
    case 'FetchReply':
      return [
        fact('fetch offset of the request', content.request.fetchOffset),
        ...replyFacts(content.reply),
      ];
    case 'ListOffsets':
      return [fact('leader epoch', content.request.leaderEpoch)];
    case 'ListOffsetsReply':
      return errorOr(content.error, [fact('end offset', content.endOffset)]);
    case 'AlterPartition': {
      const epochs = content.isr.map(({ brokerId, brokerEpoch }) =>
        t().proposedMember(brokerId, brokerEpoch < 0 ? t().notKnown : brokerEpoch),
      );
      return [
        fact('proposed ISR', epochs.join(t().inList)),
        fact('leader epoch', content.leaderEpoch),
        fact('partition epoch', content.partitionEpoch),
        fact('broker epoch', content.brokerEpoch),
      ];
    }
    case 'AlterPartitionReply':
      return errorOr(
        content.error,
        content.registration === null ? [] : registrationFacts(content.registration),
      );
    case 'Heartbeat':
      return [
        fact('broker epoch', content.brokerEpoch),
        fact('metadata records applied', content.metadataOffset),
        fact('wants to be fenced', content.wantFence ? word('yes') : word('no')),
        fact('wants to stop', content.wantShutdown ? word('yes') : word('no')),
      ];
    case 'HeartbeatReply':
      return errorOr(content.error, [
        fact('fenced', content.fenced ? word('yes') : word('no')),
        fact('may stop', content.shouldShutDown ? word('yes') : word('no')),
      ]);
    case 'BrokerRegistration':
      return [
        fact('incarnation', content.incarnation),
        fact(
          'previous broker epoch',
          content.previousBrokerEpoch < 0 ? null : content.previousBrokerEpoch,
        ),
      ];
    case 'BrokerRegistrationReply':
      return errorOr(content.error, [fact('broker epoch', content.brokerEpoch)]);
    case 'Metadata': {
      const partition = partitionOf(state, content.image);
      return imageFacts(content.image, partition === null ? [] : registrationFacts(partition));
    }
    case 'ClientRequest':
      return [
        fact('offset', content.offset),
        fact('current leader epoch', content.currentLeaderEpoch),
        fact('last fetched epoch', content.lastFetchedEpoch),
      ];
    case 'ClientReply':
      return errorOr(content.answer.error, [
        fact(
          'values',
          content.answer.values.map((value) => value ?? 'null').join(' ') || word('none'),
        ),
        fact('high watermark', content.answer.highWatermark),
      ]);
    case 'ClientMetadata':
      return [];
    case 'ClientMetadataReply':
      return [
        fact('leader', content.partitions[state.scope]?.leader ?? null),
        fact('leader epoch', content.partitions[state.scope]?.leaderEpoch ?? null),
      ];
    case 'AlterConfig':
      return [fact(content.command.name, content.command.value)];
    case 'ElectLeaders':
      return [fact('election', word(content.election))];
    case 'ElectLeadersReply':
      return [fact('error', content.error)];
    case 'AlterPartitionReassignments':
      return [fact('target replicas', content.replicas?.join(', ') ?? null)];
    case 'AlterPartitionReassignmentsReply':
      return [fact('error', content.answer.error)];
    case 'DeleteRecords':
      return [fact('requested offset', content.before)];
    case 'DeleteRecordsReply':
      return errorOr(content.answer.error, [fact('low watermark', content.answer.lowWatermark)]);
    case 'AssignReplicasToDirs':
      return [fact('log directory', content.dir), fact('broker epoch', content.brokerEpoch)];
    case 'UnregisterBroker':
      return [fact('broker', content.broker)];
    default:
      return content satisfies never;
  }
}
