import type { BrokerId, EndPoint } from '../../../../../../core/ids';
import type { Moment } from '../../../../../run/moment';
import { isBackgroundTraffic } from '../../../../space-time/layout/message-words';
import { linkStates, wasUnchangedIn, trafficOf, type LinkState, type Traffic } from '../traffic';

/** What comes first where room is short: the link that this frame set, what it ended, what it sent or held. */
const RANK = { set: 0, ended: 1, sent: 2, routine: 3, link: 4, older: 5 };

/** Between whom something runs, and where. */
interface Route {
  readonly from: EndPoint;
  readonly to: EndPoint;
  /** Whether one end is a client. */
  readonly isClients: boolean;
  /** Beside whose lane it stands; null between a client and the controller. */
  readonly host: BrokerId | null;
  /** On whose track it runs; null for a straight line. */
  readonly asked: EndPoint | null;
}

/** Something to draw between two ends. */
export type Entry = { readonly key: string; readonly route: Route; readonly rank: number } & (
  | { readonly kind: 'message'; readonly traffic: Traffic }
  | { readonly kind: 'link'; readonly state: LinkState }
);

/** The controller has a track only on a phone. */
function routeOf(
  { from, to }: Pick<Route, 'from' | 'to'>,
  answers: boolean,
  phone: boolean,
): Route {
  if (typeof from === 'number' && typeof to === 'number')
    return { from, to, isClients: false, host: answers ? to : from, asked: answers ? from : to };
  const isClients = from === 'client' || to === 'client';
  const host = typeof from === 'number' ? from : typeof to === 'number' ? to : null;
  return { from, to, isClients, host, asked: phone && !isClients ? 'controller' : null };
}

/** The links of a moment that are not simply open, then its messages, oldest first. */
export function entriesOf(moment: Moment, phone: boolean): readonly Entry[] {
  const { view } = moment.frame;
  const before = moment.before?.view ?? view;
  const links = linkStates(view).map((state): Entry => {
    // Of the ends of a link, the leader counts as asked.
    const route = routeOf(state.link, state.link.from === view.partition.leader, phone);
    const rank = wasUnchangedIn(before, state) ? RANK.link : RANK.set;
    return { kind: 'link', key: state.key, route, rank, state };
  });
  const wasDue = new Map(before.messages.map(({ id, dueMs }) => [id, dueMs]));
  const messages = trafficOf(moment).map((traffic): Entry => {
    const { key, message, state } = traffic;
    const route = routeOf(message, message.kind.endsWith('Reply'), phone);
    const sent = isBackgroundTraffic(message) ? RANK.routine : RANK.sent;
    const underWay = wasDue.get(message.id) === message.dueMs ? RANK.older : sent;
    const rank = state === 'lost' || state === 'arrived' ? RANK.ended : underWay;
    return { kind: 'message', key, route, rank, traffic };
  });
  return links.concat(messages);
}

/** Whether its frame has set, sent, held or ended it. */
export function isNews({ rank }: Entry): boolean {
  return rank < RANK.link;
}

/** The most important first; equals keep their order. */
export function byRank(entries: readonly Entry[]): readonly Entry[] {
  return entries.toSorted((one, other) => one.rank - other.rank);
}
