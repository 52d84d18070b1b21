/** The names of the controls on the stage. */
import type { BrokerId, EndPoint, NodeId } from './ids';

/** `controller` stands for the controller's own power and pause buttons, and `calls` for those of MiniKafka. */
export const CONTROL_KINDS = [
  'crash',
  'restart',
  'pause',
  'controller',
  'link',
  'send',
  'acks',
  'rate',
  'minimum',
  'calls',
] as const;

export type ControlKind = (typeof CONTROL_KINDS)[number];

/** What a group of controls sits on. `calls` is the place under MiniKafka's brokers. */
export type ControlledThing = `broker ${BrokerId}` | 'controller' | 'producer' | 'isr' | 'calls';

export function linkControlId(one: EndPoint, other: EndPoint): string {
  return `link ${[one, other].map(String).sort().join(' ')}`;
}

export function thingOf(node: NodeId): ControlledThing {
  return node === 'controller' ? node : `broker ${node}`;
}
