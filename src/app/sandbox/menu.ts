import type { ProducerClientView } from '#sim/core/clients-view';
import type { Command } from '#sim/core/command';
import type { BrokerId, EndPoint, NodeId } from '#base/ids';
import type { Selection } from '#sim/core/model';
import { brokerOf, type ClusterView, type MessageView, type LogEnd } from '#sim/core/view';
import { lacksQuorum, type ZoneView } from '#sim/core/zone-view';
import { messageNamed, nodeNamed } from '#base/i18n/words';
import { nextRecordValue } from '#sim/models/common/commands';
import { ALL_COMMANDS } from '#sim/models/index';
import type { WholeCluster } from '#analysis/reports/index';
import { diskMenus } from './disk-menu';
import { commandItem, itemsIn, formItem, submenu, type MenuItem } from './menu-item';
import t from '#texts/action-menu';
import { isReassigning } from './reassignment';
import { unless } from '#sim/models/common/command-menu';
import { endName } from '#sim/models/kafka/commands/network';
import { zoneName } from '#base/i18n/zone-name';

export interface Menu {
  readonly title: string;
  readonly items: readonly MenuItem[];
}

/**
 * The actions on a selected thing. `produced` counts the run's produce requests, to pick the next record value. Only the
 * cluster view has a `cluster`.
 */
export function menuOf(
  selection: Selection,
  view: ClusterView<LogEnd>,
  produced: number,
  cluster?: WholeCluster,
): Menu {
  switch (selection.kind) {
    case 'broker': {
      const broker = brokerOf(view, selection.broker);
      const title = endName(selection.broker);
      if (broker === undefined) return { title, items: [] };
      return view.capabilities.network
        ? { title, items: brokerItems(broker, view, nextRecordValue(produced, view), cluster) }
        : { title, items: itemsIn('calls', { broker: broker.brokerId }, view) };
    }
    case 'controller':
      return { title: endName('controller'), items: controllerItems(view, cluster) };
    case 'link':
      return {
        title: t().linkTitle(nodeNamed(selection.from), nodeNamed(selection.to)),
        items: linkItems(selection, view),
      };
    case 'message':
      return messageMenu(selection.message, view);
    case 'client':
      return selection.role === 'producer'
        ? { title: t().producerTitle, items: producerItems(nextRecordValue(produced, view), view) }
        : { title: t().consumerTitle, items: consumerItems(view) };
    default:
      return { title: '', items: [] };
  }
}

/** The items for the cluster view, where those about one partition ask for it to be opened. */
export function inClusterView(items: readonly MenuItem[]): readonly MenuItem[] {
  return items.map((item): MenuItem => {
    const { action } = item;
    if (action.kind === 'submenu')
      return { ...item, action: { ...action, items: inClusterView(action.items) } };
    if (action.kind === 'call') return item;
    const type = action.kind === 'form' ? action.type : action.command.type;
    // How many records a crash keeps is an offset in one log.
    const isOfOne =
      ALL_COMMANDS.get(type)?.scope === 'partition' || (type === 'crash' && action.kind === 'form');
    return isOfOne ? { ...item, unavailable: t().needsPartition } : item;
  });
}

function brokerItems(
  found: ClusterView<LogEnd>['brokers'][number],
  view: ClusterView<LogEnd>,
  value: string,
  cluster: WholeCluster | undefined,
): readonly MenuItem[] {
  const { brokerId: broker, state } = found;
  return [
    ...itemsIn('process', { node: broker, state }, view),
    ...networkItems(broker, view),
    ...zoneMenus(view, (zone) => zone.brokers.includes(broker)),
    ...diskMenus(found, view, cluster),
    submenu(t().produceToBroker, produceItems(value, { broker })),
  ];
}

function controllerItems(
  view: ClusterView<LogEnd>,
  cluster: WholeCluster | undefined,
): readonly MenuItem[] {
  if (view.controller === null) return [];
  const node = 'controller';
  const { state } = view.controller;
  return [
    ...itemsIn('process', { node, state }, view).map((item) => {
      const isCrash = item.action.kind === 'command' && item.action.command.type === 'crash';
      return lacksQuorum(view) && !isCrash ? { ...item, unavailable: t().needsQuorum } : item;
    }),
    ...networkItems(node, view),
    ...voterMenus(view),
    // The other zones are in the menus of their brokers.
    ...zoneMenus(view, (zone) => zone.brokers.length === 0),
    commandItem(t().electPreferred, { type: 'electLeader', election: 'preferred' }),
    commandItem(t().electUnclean, { type: 'electLeader', election: 'unclean' }),
    formItem(t().reassign, 'reassign'),
    commandItem(
      t().cancelReassignment,
      { type: 'cancelReassignment' },
      unless(isReassigning(view.partition), t().needsReassignment),
    ),
    ...throttleItems(view, cluster),
    formItem(t().alterConfig, 'alterConfig', { name: 'min.insync.replicas', value: 1 }),
  ];
}

/** Only while there is a throttle. It stays after its reassignment, until that is verified (TH-2). */
function throttleItems(
  view: ClusterView<LogEnd>,
  cluster: WholeCluster | undefined,
): readonly MenuItem[] {
  if (!(cluster?.partitions ?? [view]).some(({ throttle }) => throttle !== undefined)) return [];
  const isMoving = isReassigning(view.partition);
  return [
    {
      ...formItem(t().changeThrottle, 'reassign'),
      unavailable: unless(isMoving, t().needsReassignment),
    },
    commandItem(
      t().removeThrottle,
      { type: 'verifyReassignment' },
      unless(!isMoving, t().needsReassignmentFinished),
    ),
  ];
}

function networkItems(node: NodeId, view: ClusterView<LogEnd>): readonly MenuItem[] {
  const nodes: NodeId[] = [...view.brokers.map(({ brokerId }) => brokerId), 'controller'];
  const peers = nodes.filter((other) => other !== node);
  const toPeers = submenu(t().disconnectFrom, itemsIn('peers', { node, peers }, view));
  return itemsIn('network', { node }, view).toSpliced(-1, 0, toPeers);
}

function zoneMenus(
  view: ClusterView<LogEnd>,
  matches: (zone: ZoneView) => boolean,
): readonly MenuItem[] {
  return (view.zones ?? [])
    .filter(matches)
    .map((zone) => submenu(t().zone(zoneName(zone.name)), itemsIn('zone', zone, view)));
}

/** A submenu for the dedicated voters; none if there is no such voter. */
function voterMenus(view: ClusterView<LogEnd>): readonly MenuItem[] {
  const dedicated = (view.quorum?.voters ?? []).filter(({ broker }) => broker === null);
  const items = dedicated.flatMap((voter) => itemsIn('voter', voter, view));
  return items.length === 0 ? [] : [submenu(t().voters, items)];
}

function linkItems(
  { from, to }: { from: EndPoint; to: EndPoint },
  view: ClusterView<LogEnd>,
): readonly MenuItem[] {
  const [node, peer] = from === 'client' ? [to, from] : [from, to];
  if (node === 'client' || !view.capabilities.network) return [];
  const directions = [
    { from, to },
    { from: to, to: from },
  ].map((ends) =>
    submenu(
      t().onlyDirection(nodeNamed(ends.from), nodeNamed(ends.to)),
      itemsIn('direction', ends, view),
    ),
  );
  return [...itemsIn('link', { node, peer }, view), ...directions];
}

function messageMenu(message: MessageView['id'], view: ClusterView<LogEnd>): Menu {
  const found = view.messages.find(({ id }) => id === message);
  // A message that waits behind another has no time of arrival either, but would follow that one.
  const isHeld = found?.dueMs === null && found.behind === undefined;
  const items = [
    commandItem(t().deliverNow, { type: 'deliverMessage', message }),
    commandItem(t().delayOneSecond, { type: 'delayMessage', message, ms: 1_000 }),
    formItem(t().delayBy, 'delayMessage', { message, ms: 5_000 }),
    commandItem(
      t().hold,
      { type: 'delayMessage', message, ms: null },
      unless(!isHeld, t().isAlreadyHeld),
    ),
    commandItem(t().drop, { type: 'dropMessage', message }),
  ];
  if (found !== undefined) {
    return {
      title: t().messageTitle(messageNamed(found.kind), nodeNamed(found.from), nodeNamed(found.to)),
      items,
    };
  }
  const unavailable = t().needsMessageInFlight;
  return { title: t().pastMessageTitle, items: items.map((item) => ({ ...item, unavailable })) };
}

/** Without a `broker`, the request goes to the leader. */
function produceItems(value: string, to: { broker?: BrokerId } = {}): readonly MenuItem[] {
  return [
    ...['all', '1', '0'].map((acks) =>
      commandItem(t().produceWithAcks(value, acks), {
        type: 'produce',
        acks,
        values: [value],
        ...to,
      }),
    ),
    formItem(t().produceWithOptions, 'produce', to),
  ];
}

/** A simulated producer retries and a hand-made request does not, so the menu keeps them apart. */
function producerItems(value: string, { clients }: ClusterView<LogEnd>): readonly MenuItem[] {
  const handMade = produceItems(value);
  const producers = clients?.producers ?? [];
  if (producers.length === 0) return handMade;
  return [
    ...producers.map((producer) =>
      commandItem(
        producers.length === 1 ? t().sendRecord : t().sendRecordFrom(producer.name),
        sendCommand(producer, producers),
      ),
    ),
    submenu(t().requestWithoutRetries, handMade),
  ];
}

export function sendCommand(
  { name: client, intervalMs, records }: ProducerClientView,
  all: readonly ProducerClientView[],
): Command {
  if (intervalMs > 0) return { type: 'send', client };
  // A record's id counts within its partition, so with several the producers' totals take its place.
  const sentToAll = all.reduce((sum, { sent = 0 }) => sum + sent, 0);
  // A lesson names its records itself, so the producer's own names would start at “a” again.
  const value = nextRecordValue(Math.max(sentToAll, (records.at(-1)?.id ?? -1) + 1), {});
  return { type: 'send', client, value };
}

function consumerItems({ capabilities, partition }: ClusterView<LogEnd>): readonly MenuItem[] {
  const broker: BrokerId | null = partition.leader;
  return [
    commandItem(t().readFromStart, { type: 'read', offset: 0, max: 0 }),
    formItem(t().readWithOptions, 'read'),
    ...(capabilities.network
      ? [formItem(t().listOffsets, 'listOffsets', broker === null ? {} : { broker })]
      : []),
  ];
}
