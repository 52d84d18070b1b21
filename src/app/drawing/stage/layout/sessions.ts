/**
 * Under the controller's card, a ring for each broker whose session is expiring. If they do not all fit, the fullest represents
 * all.
 */
import { greatest } from 'd3';
import { silencesOf } from '#core/timeouts';
import annotations from '#texts/annotations';
import t from '#texts/cards';
import stage from '#texts/stage';
import type { Backdrop } from './backdrop';
import type { Label } from './labels';
import { seconds } from './replicas';
import type { Room } from './room';
import type { Rooms } from './rooms';

type Silence = ReturnType<typeof silencesOf>[number];

function ringIn(room: Room, { brokerId, elapsedMs, limitMs }: Silence, name: string): Label[] {
  const [silence, limit] = [seconds(elapsedMs), seconds(limitMs)];
  const time = t().secondsOf(silence, limit);
  const placed = room.label({
    tone: elapsedMs < limitMs ? 'warn' : 'bad',
    ring: elapsedMs / limitMs,
    wordings: [
      [name, t().silent, time],
      [t().field(name, t().silent), time],
      [name, t().silent],
      [name],
    ],
  });
  const tooltip = t().noHeartbeat(name, silence, limit);
  return placed
    ? [{ ...placed, key: `session of ${brokerId}`, testId: 'session', look: 'note', tooltip }]
    : [];
}

export function sessionRings(rooms: Rooms, { view, layout }: Backdrop): readonly Label[] {
  const silences = layout.hasThirdCard ? silencesOf(view) : [];
  const longest = greatest(silences, ({ elapsedMs }) => elapsedMs);
  if (longest === undefined) return [];
  for (const room of [rooms.sessions, rooms.comparison]) {
    const { box } = room;
    const rings = silences.flatMap((each) => ringIn(room, each, stage().broker(each.brokerId)));
    if (rings.length === silences.length) return rings;
    room.box = box;
    const shared =
      silences.length > 1 ? ringIn(room, longest, annotations().brokerCount(silences.length)) : [];
    if (shared.length > 0) return shared;
  }
  return [];
}
