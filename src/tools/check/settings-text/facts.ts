import { checkedVersionOf, SETTING_MAX, type CheckSettings } from '../settings';
import { PRODUCTS } from './products';
import { releaseOf } from './release';
import type { Entry } from './syntax/entry';

/** What a text can say, and the type of each value. */
export interface Facts extends Omit<CheckSettings, 'controllers' | 'mode'> {
  /** The version of tools that run beside the brokers. */
  readonly tools: string;
  /** The protocol or metadata version. The brokers are at least as new. */
  readonly protocol: string;
  readonly javaClient: string;
  /** The replicas and the minimum of `__consumer_offsets`. */
  readonly offsetsReplicas: number;
  readonly offsetsMinIsr: number;
  /** How many replicas Confluent's replica placement keeps in sync. Its observers stay outside the ISR. */
  readonly placement: number;
  readonly roles: 'broker' | 'controller' | 'both';
  readonly rack: string;
  /** The brokers' pods are spread over zones, which makes no broker aware of its rack. */
  readonly spread: boolean;
  /** The text has a Kafka chart's values, even if they set nothing that is checked. */
  readonly chart: boolean;
  readonly zookeeper: boolean;
  /** A switch of a chart, an operator or a service. Roles and voters show KRaft too. */
  readonly kraft: boolean;
  readonly tiered: boolean;
  /** The brokers' logs go with their pods. */
  readonly ephemeral: boolean;
  /** A managed cluster refers to no configuration. */
  readonly unconfigured: boolean;
  /** A producer gives up sooner than the simulated one. */
  readonly fewRetries: boolean;
}
export type Fact = keyof Facts;

export interface Place {
  /** Null for pasted text. */
  readonly file: string | null;
  readonly line: number;
}

/**
 * Why a value may not be in force. Only a valid value is kept, because a mistyped line may hold anything.
 * `chart` is a similar key among a chart's values for its brokers. `comment` is a property with more text after its value.
 */
type Flaw = 'invalid' | 'variable' | 'similar' | 'chart' | 'misspelled' | 'ignored' | 'comment';

export interface Statement<Name extends Fact = Fact> {
  readonly fact: Name;
  /** One of our own names for the key, never the text's. */
  readonly key: string;
  readonly line: number;
  readonly value?: Facts[Name];
  readonly isFallback?: boolean;
  /** The text has `{{ … }}`, which a file of values may fill in. */
  readonly isPlaceholder?: boolean;
  /** The text has 0, which this library would replace with its default. `value` is the likelier of the two. */
  readonly reinterpreted?: { readonly by: string; readonly other: Facts['acks'] };
  readonly flaw?: Flaw;
}

/** A node, topic or producer, with what the text says about it. */
export interface Owner {
  /**
   * - `node`: the static configuration of a broker or controller. `shared`: static settings of no particular node.
   * - `cluster`, `broker`: dynamic configuration.
   * - `topics`: what an application gives to all topics that it creates.
   * - `general`: what holds for the whole text. `unreadable`: a text beyond the reader's bounds.
   */
  readonly scope:
    | 'node'
    | 'shared'
    | 'cluster'
    | 'broker'
    | 'topic'
    | 'topics'
    | 'producer'
    | 'general'
    | 'unreadable';
  readonly line: number;
  readonly statements: readonly Statement[];
  readonly name?: string | undefined;
  /** The name of an entry in the table of products. */
  readonly product?: string | undefined;
  /** Where a node gets the settings that it does not list: from the `shared` ones, or from a file that may be missing. */
  readonly inherits?: 'shared' | 'file' | undefined;
  /** The node is known from its own file or log, not from a container or resource. */
  readonly isFile?: boolean;
  /** The topic is from `kafka-topics --describe`, which also lists the values that it inherits. */
  readonly isDescribed?: boolean;
  /** The settings are for whichever topics a program creates. `name` is then only a part of their key. */
  readonly isTemplate?: boolean;
  readonly skipped?: readonly { readonly key: string; readonly isSimilar: boolean }[];
}

export interface Finding extends Owner {
  readonly file: string | null;
}

export const OFFSETS_KEY = 'offsets.topic.replication.factor';
export const BOOTSTRAP_KEY = 'controller.quorum.bootstrap.servers';
/** The size of one of Strimzi's node pools with controllers. The quorum has those of all pools. */
export const POOL_KEY = 'spec.replicas';

const ACKS_NAMES = new Map(
  PRODUCTS.clients.flatMap(({ constants = {} }) =>
    Object.entries(constants).map(([name, acks]) => [name.toLowerCase(), acks] as const),
  ),
);

const count = (max: number) => (text: string) =>
  /^\+?\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max ? Number(text) : undefined;
const flag = (text: string) => (/^(?:true|false)$/i.test(text) ? /^t/i.test(text) : undefined);
const version = (text: string) => checkedVersionOf(releaseOf(text) ?? '') ?? undefined;

/** Such as `1@a:9093,2@b:9093`, or the same without ids. Returns the number of different members, and any other text as it is. */
function membersCounted(text: string): string {
  const members = text
    .replace(/^\[|\]$/g, '')
    .split(/\s*,\s*/)
    .filter(Boolean);
  const isList = members.every((member) => /^(?:\d+@\S+|[\w.[\]:-]+):\d+$/.test(member));
  return isList ? String(new Set(members).size) : text;
}

/** Each returns undefined for a value that is not valid. */
const PARSERS: { readonly [Name in Fact]: (text: string) => Facts[Name] | undefined } = {
  kafka: version,
  tools: version,
  protocol: version,
  javaClient: version,
  replicas: count(SETTING_MAX.replicas),
  minIsr: count(SETTING_MAX.minIsr),
  offsetsReplicas: count(Infinity),
  offsetsMinIsr: count(Infinity),
  placement: count(SETTING_MAX.replicas),
  zones: count(SETTING_MAX.zones),
  voters: count(SETTING_MAX.voters),
  rack: (text) => (/^\w[\w./ -]*$|^\/[\w/-]+$/.test(text) ? text : undefined),
  roles(text) {
    const roles = [...new Set(text.toLowerCase().match(/\w+/g))].sort().join();
    if (roles === 'broker,controller') return 'both';
    return roles === 'broker' || roles === 'controller' ? roles : undefined;
  },
  acks(text) {
    if (text === '0' || text === '1') return text;
    return text === '-1'
      ? 'all'
      : ACKS_NAMES.get(text.replace(/^[\w.]*[.:]+|\(\)?$|_/g, '').toLowerCase());
  },
  idempotence: flag,
  unclean: flag,
  elr: (text) => (/^\d$/.test(text) ? text !== '0' : undefined),
  spread: flag,
  chart: flag,
  zookeeper: flag,
  kraft: flag,
  tiered: flag,
  ephemeral: flag,
  unconfigured: flag,
  fewRetries: flag,
};

/** What a value says about a fact. Nothing if it leaves the key unset. */
export function say(fact: Fact, key: string, entry: Entry, text = entry.value): Statement[] {
  const { line, isCode = false, isFallback = false, isPlaceholder = false } = entry;
  if (text === null) return [{ fact, key, line, flaw: 'variable' }];
  // Logs print a key that is not set as null or as an empty list, and -1 asks for the broker's default.
  const isOptional = ['rack', 'roles', 'voters', 'protocol', 'kafka'].includes(fact);
  if (
    /^(?:null|\[\])$/.test(text) ||
    (text === '' && isOptional) ||
    (text === '-1' && fact === 'replicas')
  )
    return [];
  // Any text is a rack, so the comment only becomes a part of its name.
  if (entry.hasComment === true)
    return [{ fact, key, line, flaw: fact === 'rack' ? 'variable' : 'comment' }];
  const bare = text.replace(/^["']|["']?[,;]?$/g, '');
  const written = fact === 'voters' ? membersCounted(bare) : bare;
  const value = PARSERS[fact](written);
  if (value !== undefined) return [{ fact, key, line, value, isFallback, isPlaceholder }];
  const isVariable =
    fact === 'rack' ||
    (fact === 'voters' && !/^\d+$/.test(written)) ||
    /[${}<*%@!(_]|^[a-z]\w*[.[]|^latest$/i.test(written) ||
    (isCode && !/^-?\d/.test(written));
  return [{ fact, key, line, flaw: isVariable ? 'variable' : 'invalid', isPlaceholder }];
}
