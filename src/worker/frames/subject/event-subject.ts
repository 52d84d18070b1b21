/** Finds the highlights and brokers that an event adds to a subject, from its error and its fields. */
import type { SimulationEvent } from '#core/event';
import type { BrokerId } from '#core/ids';
import type { Highlight } from '#core/subject';
import type { ClusterView } from '#core/view';
import { highlightsOfError } from '#engine/story/subject';

export function errorHighlights(event: SimulationEvent): readonly Highlight[] {
  return 'error' in event && event.error !== null ? highlightsOfError(event.error) : [];
}

/** The fields by which events name brokers. Some of these fields can also name a client or the controller. */
const NAMING_FIELDS = ['broker', 'brokers', 'leader', 'follower', 'node', 'peer'];

/** The brokers that an event with these highlights is about; all of them if it concerns the whole partition. */
export function brokersOf(
  event: SimulationEvent,
  highlights: readonly Highlight[],
  view: ClusterView,
): readonly BrokerId[] {
  const all = view.brokers.map(({ brokerId }) => brokerId);
  const isAboutAll = highlights.some(
    (highlight) => highlight === 'isr' || highlight === 'controller',
  );
  if (event.type === 'ClusterOpened') return all;
  const isOnALink = event.type === 'LinkChanged' || event.type === 'MessageChanged';
  const fields = isOnALink ? ['from', 'to'] : NAMING_FIELDS;
  const named: unknown[] = fields.flatMap((field): unknown => Reflect.get(event, field));
  const found = all.filter((brokerId) => named.includes(brokerId));
  return isAboutAll || found.length === 0 ? all : found;
}
