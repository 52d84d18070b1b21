// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - 0.4 Commands, time and message delivery (BrokerMetadataPublisher.onMetadataUpdate)

import type { KafkaEvent } from './events';
import type { Draft } from '#sim/core/draft';
import type { EventData } from '#sim/core/event';
import type { BrokerId, EndPoint, Ms, NodeId, PartitionIndex, CommandNumber } from '#base/ids';
import { losesMessages } from '#sim/core/link';
import type { CommandContext } from '#sim/core/model';
import { linkOf, type BrokerMeters } from '#sim/core/view';
import { because, type RuleId, type Why } from '#sim/core/why';
import type { ClientsState } from './clients/state';
import { gapsAfterLoss, orderedConnectionOf, streamOf } from './clients/network/order';
import { delayOf, leastDelayOf } from './rules/delays';
import { messageView, sharedMessageView } from './message-view';
import type { Content, Message, Part } from './protocol';
import {
  brokerState,
  replicasOf,
  replicaState,
  type BrokerState,
  type BrokerTimers,
  type ControllerState,
  type Disk,
  type Fetcher,
  type KafkaState,
  type Leading,
  type ReplicaState,
} from './state';
import {
  isInFlight,
  lastDueMsOf,
  messagesIn,
  queueOf,
  replaceMessage,
  withMessage,
  type MessageQueue,
} from './in-flight';
import type { MessageTransition } from '#sim/core/message-transition';
import {
  changedBroker,
  changedClients,
  changedDisk,
  changedFetcher,
  changedLeading,
  copiedReplica,
  copiedState,
  replaced,
} from './copy-state';
import { scopedTo } from './topics/scope';

/** What routine there is: a frame only when the configuration asks for it. */
type RoutineName = Extract<KafkaEvent, { type: 'Routine' }>['what'];

/** Hears of an event. `partition` is null unless one of several is in scope, and `party` is as in `Sim.emit`. */
type Listener = (fact: EventData, partition: PartitionIndex | null, party?: BrokerId) => void;

/**
 * The state while one command is decided, and the only way to change it: the rules read `state`, replace parts of it
 * and tell what happened. A change without an event is seen with the next one.
 */
export class Sim {
  #state: KafkaState;
  /** Whether the state is a copy that only this class has seen, so that it can be changed in place. */
  #isPrivate = false;
  #facts = 0;
  /** Whether a rule is at work on one of several partitions. */
  #isScoped = false;
  /** The kind of message that is being bundled, and the one that was begun. */
  #bundle: { readonly kind: Content['kind']; message: Message | null } | null = null;
  /** What waits for the last part of a message with several. */
  #afterParts: { readonly partition: PartitionIndex; readonly act: () => void }[] | null = null;
  #listener: Listener | null = null;

  constructor(private readonly turn: CommandContext<KafkaState>) {
    this.#state = turn.state;
  }

  /** The latest state. */
  get state(): KafkaState {
    this.#isPrivate = false;
    return this.#state;
  }

  /** How many events other than routine were emitted so far. */
  get facts(): number {
    return this.#facts;
  }

  get nowMs(): Ms {
    return this.#state.nowMs;
  }

  /** The state before the command if the engine suspended it and now continues it; otherwise null. */
  get resumedFrom(): KafkaState | null {
    return this.turn.part?.start ?? null;
  }

  /** Whether the clock must return now, without its closing event. See `CommandPart`. */
  suspend(): boolean {
    return this.turn.part?.suspend() === true;
  }

  /** Counts a message or timer that was handled. */
  countHandled(): void {
    this.turn.part?.count('real');
  }

  get commandNumber(): CommandNumber {
    return this.turn.commandNumber;
  }

  get behaviour(): KafkaState['settings']['behaviour'] {
    return this.#state.settings.behaviour;
  }

  broker(brokerId: BrokerId): BrokerState {
    return brokerState(this.#state, brokerId);
  }

  replica(brokerId: BrokerId): ReplicaState {
    return replicaState(this.#state, brokerId);
  }

  /** Runs `act` with this partition in scope. In a run with several, its events name it. */
  inPartition<Result>(scope: PartitionIndex, act: () => Result): Result {
    if (this.#state.replicas.length === 1) return act();
    const outer = this.#isPrivate ? null : this.#state;
    const { scope: outerScope } = this.#state;
    const wasScoped = this.#isScoped;
    this.setScope(scope);
    const inner = outer === null ? null : this.state;
    this.#isScoped = true;
    const result = act();
    // Callers tell by its identity that the state has not changed.
    if (outer !== null && this.#state === inner) this.#state = outer;
    else this.setScope(outerScope);
    this.#isScoped = wasScoped;
    return result;
  }

  private setScope(scope: PartitionIndex): void {
    if (scope !== this.#state.scope) this.draft().scope = scope;
  }

  forEachPartition(act: (partition: PartitionIndex) => void): void {
    const { length } = this.#state.replicas;
    if (length === 1) {
      act(0);
      return;
    }
    for (let partition = 0; partition < length; partition += 1) {
      this.inPartition(partition, () => {
        act(partition);
      });
    }
  }

  /** Runs `act` for each part of a message, with the part's partition in scope. */
  forEachPart<Of>(
    parts: readonly { partition: PartitionIndex; content: Of }[],
    act: (content: Of) => void,
  ): void {
    const outer = this.#afterParts;
    this.#afterParts = parts.length > 1 ? [] : null;
    const waiting = this.#afterParts;
    for (const { partition, content } of parts) {
      this.inPartition(partition, () => {
        act(content);
      });
    }
    this.#afterParts = outer;
    if (waiting === null) return;
    for (const each of waiting) this.inPartition(each.partition, each.act);
  }

  /** Runs `act` when every part of the message in hand has been handled: at once, if it has only one. */
  afterParts(act: () => void): void {
    if (this.#afterParts === null) act();
    else this.#afterParts.push({ partition: this.#state.scope, act });
  }

  /** All that `act` sends of this kind becomes one message. It must all go from one sender to one receiver. */
  bundle(kind: Content['kind'], act: () => void): void {
    const outer = this.#bundle;
    this.#bundle = { kind, message: null };
    act();
    this.#bundle = outer;
  }

  update(change: Partial<KafkaState>): void {
    Object.assign(this.draft(), change);
  }

  /** The state, for the caller to change at once. It is copied first unless it is private. This is faster than `update`. */
  private draft(): Draft<KafkaState> {
    if (!this.#isPrivate) this.#state = copiedState(this.#state, this.#state.scope);
    this.#isPrivate = true;
    return this.#state;
  }

  setClients(clients: ClientsState): void {
    this.draft().clients = clients;
  }

  setClock(nowMs: Ms): void {
    this.draft().nowMs = nowMs;
  }

  updateController(change: Partial<ControllerState>): void {
    this.update({ controller: { ...this.#state.controller, ...change } });
  }

  updateBroker(brokerId: BrokerId, change: Partial<BrokerState>): void {
    const broker = this.broker(brokerId);
    this.draft().brokers = replaced(this.#state.brokers, broker, changedBroker(broker, change));
  }

  updateDisk(brokerId: BrokerId, change: Partial<Disk>): void {
    const replica = this.draftReplica(brokerId);
    replica.disk = changedDisk(replica.disk, change);
  }

  updateReplica(brokerId: BrokerId, change: Partial<ReplicaState>): void {
    Object.assign(this.draftReplica(brokerId), change);
  }

  /** Replaces a replica by a copy, for the caller to change at once. */
  private draftReplica(brokerId: BrokerId): Draft<ReplicaState> {
    const replica = this.replica(brokerId);
    const copy = copiedReplica(replica);
    const replicas = this.#state.replicas.slice();
    replicas[this.#state.scope] = replaced(replicasOf(this.#state), replica, copy);
    this.draft().replicas = replicas;
    return copy;
  }

  updateTimers(brokerId: BrokerId, change: Partial<BrokerTimers>): void {
    this.updateBroker(brokerId, { timers: { ...this.broker(brokerId).timers, ...change } });
  }

  /** Changes what a leader keeps; nothing where the broker does not lead. */
  updateLeading(brokerId: BrokerId, change: Partial<Leading>): void {
    const { leading } = this.replica(brokerId);
    if (leading !== null) this.draftReplica(brokerId).leading = changedLeading(leading, change);
  }

  /** Changes a follower's fetching; nothing where the broker does not follow. */
  updateFetcher(brokerId: BrokerId, change: Partial<Fetcher>): void {
    const { fetcher } = this.replica(brokerId);
    if (fetcher !== null) this.draftReplica(brokerId).fetcher = changedFetcher(fetcher, change);
  }

  /** Counts one more. */
  mark(brokerId: BrokerId, meter: keyof BrokerMeters): void {
    const meters: Draft<BrokerMeters> = Object.assign({}, this.broker(brokerId).meters);
    meters[meter] += 1;
    this.updateBroker(brokerId, { meters });
  }

  /** A number that no message and no proposal of this run had before. */
  nextId(): number {
    const id = this.#state.nextMessageId;
    this.draft().nextMessageId = id + 1;
    return id;
  }

  /**
   * Puts a message on its way. A link that loses messages does so at once. It arrives after the link's delay, but not before
   * `notBeforeMs` plus that delay, and never overtakes one of its kind on the same link.
   */
  send(from: EndPoint, to: EndPoint, content: Content, notBeforeMs: Ms = this.nowMs): void {
    const state = this.#state;
    const { nextMessageId: id, nowMs, inFlight, scope: partition } = state;
    const bundle = this.#bundle?.kind === content.kind ? this.#bundle : null;
    const link = linkOf(state, from, to);
    const delay = link?.delayMs ?? delayOf(state, { id: bundle?.message?.id ?? id, to, content });
    const earliestMs = Math.max(nowMs, notBeforeMs) + (delay || leastDelayOf(state, content));
    if (bundle?.message) {
      bundle.message = this.extend(bundle.message, { partition, content }, earliestMs);
      return;
    }
    const dueMs = Math.max(earliestMs, lastDueMsOf(queueOf(inFlight, from, to, content.kind)));
    const message: Draft<Message> = { id, from, to, sentMs: nowMs, dueMs, partition, content };
    const connection =
      from === 'client' || to === 'client' ? orderedConnectionOf(state, content) : undefined;
    if (connection !== undefined) message.connection = connection;
    if (bundle !== null) bundle.message = message;
    const isCut = losesMessages(link);
    const draft = this.draft();
    draft.nextMessageId = id + 1;
    if (!isCut) draft.inFlight = withMessage(inFlight, message);
    this.tell(message, 'sent');
    if (isCut) this.noteLoss(message);
  }

  /** Adds a part to a message that was just sent, which then arrives no earlier than `earliestMs`. */
  private extend(message: Message, part: Part, earliestMs: Ms): Message {
    const dueMs = Math.max(message.dueMs ?? 0, earliestMs);
    const { id, from, to, sentMs, partition, content, more = [] } = message;
    const extended: Draft<Message> = {
      id,
      from,
      to,
      sentMs,
      dueMs,
      partition,
      content,
      more: more.toSpliced(more.length, 0, part),
    };
    if (message.connection !== undefined) extended.connection = message.connection;
    const { inFlight } = this.#state;
    this.draft().inFlight = replaceMessage(inFlight, message, extended);
    // On a disconnected link, it is lost already.
    if (dueMs !== message.dueMs && isInFlight(inFlight, message)) this.tell(extended, 'retimed');
    return extended;
  }

  /** Hands a message that has arrived to `handle`. */
  arrive(message: Message, handle: (sim: Sim, message: Message) => void): void {
    this.draft().inFlight = replaceMessage(this.#state.inFlight, message);
    this.tell(message, 'arrived');
    this.unblockAfter(message);
    handle(this, message);
    this.tell(message, 'handled');
  }

  loseMessage(message: Message): void {
    this.update({ inFlight: replaceMessage(this.#state.inFlight, message) });
    this.noteLoss(message);
  }

  /** Loses all messages of some queues, and returns them in the order of sending. */
  loseQueues(isLost: (queue: MessageQueue) => boolean): readonly Message[] {
    const { inFlight } = this.#state;
    const lost = messagesIn(inFlight.filter(isLost));
    this.update({ inFlight: inFlight.filter((queue) => !isLost(queue)) });
    for (const message of lost) this.noteLoss(message);
    return lost;
  }

  /** Sets when a message arrives. Null holds it. */
  reschedule(message: Message, dueMs: Ms | null): void {
    const rescheduled = { ...message, dueMs };
    this.update({ inFlight: replaceMessage(this.#state.inFlight, message, rescheduled) });
    this.tell(rescheduled, 'retimed');
  }

  /** Keeps a message in flight until the message with the id `behind` has arrived or is lost. */
  block(message: Message, behind: number | undefined): void {
    const changed = { ...message, behind };
    this.update({ inFlight: replaceMessage(this.#state.inFlight, message, changed) });
    this.tell(changed, 'retimed');
  }

  private unblockAfter(gone: Message): void {
    if (gone.connection === undefined) return;
    const next = streamOf(this.#state, gone).find(({ behind }) => behind === gone.id);
    if (next !== undefined) this.block(next, undefined);
  }

  private noteLoss(message: Message): void {
    this.tell(message, 'lost');
    const { clients, droppedRequests } = this.#state;
    const { content } = message;
    if (content.kind === 'Produce' && content.acks === '0' && content.client === undefined)
      this.update({ droppedRequests: [...droppedRequests, content.request] });
    const gaps = gapsAfterLoss(this.#state, message);
    if (clients !== undefined && gaps !== null) this.setClients(changedClients(clients, { gaps }));
    this.unblockAfter(message);
  }

  private tell(message: Message, change: MessageTransition['change']): void {
    if (this.turn.tell === undefined) return;
    const viewOf = this.#state.replicas.length === 1 ? messageView : sharedMessageView;
    this.turn.tell({ message: viewOf(message), change, nowMs: this.nowMs });
  }

  /** Runs `act`, and calls `listener` with each event that it emits. */
  listening<Result>(listener: Listener, act: () => Result): Result {
    this.#listener = listener;
    const result = act();
    this.#listener = null;
    return result;
  }

  /**
   * Tells what happened: a frame. `party` is a broker that the event is about but has no field for. Only a listener
   * gets it, because a new field would change the events of stored runs.
   */
  emit(fact: EventData, why: Why, party?: BrokerId): void {
    this.turn.write(scopedTo(this.state, 0));
    const context = this.#isScoped ? { why, partition: this.#state.scope } : { why };
    // In V8, adding a field after a spread is several times slower.
    this.turn.emit(Object.assign({}, fact, context));
    if (fact.type !== 'Routine') this.#facts += 1;
    this.#listener?.(fact, this.#isScoped ? this.#state.scope : null, party);
  }

  /** Tells of routine: no frame unless the configuration asks for it. */
  routine(node: NodeId, what: RoutineName, rule: RuleId = '0.4'): void {
    if (this.#state.settings.showRoutine) this.emit({ type: 'Routine', node, what }, because(rule));
  }

  /** The same state to try things on: what happens there is neither kept nor emitted. */
  scratch(): Sim {
    const nowhere = (): void => undefined;
    const part = { start: null, suspend: () => false, count: () => this.turn.part?.count('trial') };
    return new Sim({
      state: this.state,
      commandNumber: this.commandNumber,
      write: nowhere,
      emit: nowhere,
      part,
    });
  }

  /** Gives the state back, with what changed since the last event. */
  finish(): void {
    this.turn.write(this.state);
  }
}
