import type { Fact } from '../facts';
import type { Field } from '../syntax/fields';
import { isOfOtherProgram } from './sections';

const KEYS = {
  'default.replication.factor': 'replicas',
  'replication.factor': 'replicas',
  'min.insync.replicas': 'minIsr',
  'unclean.leader.election.enable': 'unclean',
  acks: 'acks',
  'enable.idempotence': 'idempotence',
  idempotent: 'idempotence',
  'process.roles': 'roles',
  'broker.rack': 'rack',
  'inter.broker.protocol.version': 'protocol',
} as const satisfies Record<string, Fact>;
const ENDING = new RegExp(`(?:^|\\.)(${Object.keys(KEYS).join('|').replaceAll('.', '\\.')})$`);

/** Keys for the internal topics and clients of Kafka and of the tools around it. */
const INTERNAL =
  /(?:^|\.)(?:offsets?\.(?:topic|commit|syncs)|state\.(?:log|topic)|(?:config|offset|status)\.storage|confluent\.(?!kafka)\w+|metrics?\.(?:reporter|topic)|metadata\.topic|cruise\.control|control\.center|kafkastore|ksql|internal\.topics?|(?:checkpoints|heartbeats)\.topic|deadletterqueue)\./;
const SIMILAR: readonly (readonly [RegExp, keyof typeof KEYS])[] = [
  [/in\.?sync\.?repl|min(?:imum)?\.?(?:isr|(?:in)?\.?sync)/, 'min.insync.replicas'],
  [
    /unclean\.?(?:leader|election)(?!.*(?:interval|sec|total))|\bunclean$/,
    'unclean.leader.election.enable',
  ],
  [
    /repl\w*\.?factor|(?:default|topics?)\.(?:replicas|replication|rf)$/,
    'default.replication.factor',
  ],
  [
    /(?:\b|required?)acks\b(?!\.(?:timeout|late))|(?:producer|required?|kafka)\.ack(?:nowledge?ments?|\.level)?$/,
    'acks',
  ],
  [/enable\.?idempoten|idempotence/, 'enable.idempotence'],
];

export interface KnownKey {
  readonly key: keyof typeof KEYS;
  readonly fact: Fact;
  /** What comes before the key in the field's name. */
  readonly prefix: string;
}

/** The key of Kafka that a field's name ends with. */
export function knownKey(field: Field): KnownKey | null {
  const match = ENDING.exec(field.name);
  if (match === null || isUnrelated(field)) return null;
  const key = match[1] as keyof typeof KEYS;
  return {
    key: key === 'idempotent' ? 'enable.idempotence' : key,
    fact: KEYS[key],
    prefix: field.name.slice(0, match.index),
  };
}

/** The key of Kafka that a field's key resembles. */
export function similarKey(field: Field): Omit<KnownKey, 'prefix'> | null {
  // Where a map takes the place of a value, as `{ Ref: … }` does, the key is in the path.
  const word = /^(?:ref|value|default|enabled?)$/.test(field.word)
    ? field.name.slice(-60)
    : field.word;
  const key = SIMILAR.find(([pattern]) => pattern.test(word))?.[1];
  return key === undefined || isUnrelated(field) ? null : { key, fact: KEYS[key] };
}

function isUnrelated(field: Field): boolean {
  const { name, word } = field;
  return (
    INTERNAL.test(word) ||
    (word.endsWith('replication.factor') &&
      !word.includes('default') &&
      /(?:offsets?\.topic|state\.log|storage|reporter)\.repl/.test(name)) ||
    // Any program can have a producer.
    (isOfOtherProgram(field) && !/(?:kafka|producer|outgoing).*(?:acks|idempot)/.test(name))
  );
}
