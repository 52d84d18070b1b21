/** kafka-configs.sh, after Kafka's ConfigCommand. */
import type { Command } from '../../../../core/command';
import { series } from '../../../../i18n/words';
import { drillTerminal as t } from '../../messages/drill-terminal';
import { BROKERS } from '../../variant';
import type { PartitionSnapshot, Snapshot } from '../snapshot';
import {
  brokerCalled,
  connect,
  oneOf,
  partitionsIn,
  readFlags,
  TerminalError,
  topicsOf,
  type Program,
} from './program';

const MIN_ISR = 'min.insync.replicas';
const UNCLEAN = 'unclean.leader.election.enable';
/** What deleting an override leaves. */
const DEFAULTS = { [MIN_ISR]: '1', [UNCLEAN]: 'false' };

type Entry = readonly [name: string, value: string | number];

export const kafkaConfigs: Program = (args, host) => {
  const flags = readFlags('kafka-configs.sh', args, {
    describe: false,
    alter: false,
    'entity-type': true,
    'entity-name': true,
    topic: true,
    broker: true,
    'add-config': true,
    'delete-config': true,
  });
  const action = oneOf(flags, ['describe', 'alter']);
  const selector = oneOf(flags, ['entity-type', 'topic', 'broker']);
  const type = selector === 'entity-type' ? flags[selector] : `${selector}s`;
  const name = selector === 'entity-type' ? flags['entity-name'] : flags[selector];
  if (type !== 'topics' && type !== 'brokers')
    throw new TerminalError(t().unknownValue('--entity-type', series(['topics', 'brokers'])));
  const snapshot = connect(host);
  if (action === 'describe')
    return type === 'topics' ? describeTopics(snapshot, name) : describeBrokers(snapshot, name);
  if (type === 'brokers') throw new TerminalError(t().onlyTopicsChange);
  if (name === undefined) throw new TerminalError(t().missingFlag('--entity-name'));
  partitionsIn(snapshot, name);
  const changes = [
    ...(flags['add-config']?.split(',') ?? []).map((pair) => pair.split('=')),
    ...(flags['delete-config']?.split(',') ?? []).map((key) => [key, defaultOf(key)]),
  ];
  if (changes.length === 0)
    throw new TerminalError(t().needsOneOf(series(['--add-config', '--delete-config'])));
  host.act(changes.map(([key = '', value = '']) => commandFor(name, key.trim(), value.trim())));
  return [`Completed updating config for topic ${name}.`];
};

function defaultOf(key: string): string {
  return key === MIN_ISR || key === UNCLEAN ? DEFAULTS[key] : '';
}

function commandFor(topic: string, name: string, text: string): Command {
  if (name !== MIN_ISR && name !== UNCLEAN)
    throw new TerminalError(t().unknownSetting(name, series(Object.keys(DEFAULTS))));
  const isValid = (name === MIN_ISR ? /^[1-9]\d{0,2}$/ : /^(true|false)$/i).test(text);
  if (!isValid) throw new TerminalError(t()[name === MIN_ISR ? 'notACount' : 'notABoolean'](name));
  const value = name === MIN_ISR ? Number(text) : Number(text.toLowerCase() === 'true');
  return { type: 'alterConfig', topic, name, value };
}

/** Those that a topic's partitions share. */
export function overridesOf({ minIsr, allowsUnclean }: PartitionSnapshot): Entry[] {
  return [[MIN_ISR, minIsr], ...(allowsUnclean ? [[UNCLEAN, 'true'] as const] : [])];
}

function describeTopics(snapshot: Snapshot, name: string | undefined): string[] {
  return (name === undefined ? topicsOf(snapshot) : [name]).flatMap((topic) => {
    const partitions = partitionsIn(snapshot, topic);
    const throttled = (side: string, isNew: boolean): Entry[] => {
      const replicas = partitions.flatMap(({ view, partition, replicas: all, adding = [] }) =>
        all
          .filter((id) => view.throttle !== undefined && adding.includes(id) === isNew)
          .map((id) => `${partition}:${id}`),
      );
      return replicas.length === 0
        ? []
        : [[`${side}.replication.throttled.replicas`, replicas.join()]];
    };
    return block(`topic ${topic}`, 'DYNAMIC_TOPIC_CONFIG', [
      ...partitions.slice(0, 1).flatMap(overridesOf),
      ...throttled('leader', false),
      ...throttled('follower', true),
    ]);
  });
}

export function describeBrokers({ partitions }: Snapshot, name?: string): string[] {
  return (name === undefined ? BROKERS : [brokerCalled(name)]).flatMap((broker) => {
    const rate = partitions.find(({ view, replicas }) => view.throttle && replicas.includes(broker))
      ?.view.throttle?.bytesPerSecond;
    const entries = ['leader', 'follower'].flatMap((side): Entry[] =>
      rate === undefined ? [] : [[`${side}.replication.throttled.rate`, rate]],
    );
    return block(`broker ${broker}`, 'DYNAMIC_BROKER_CONFIG', entries);
  });
}

function block(entity: string, source: string, entries: readonly Entry[]): string[] {
  return [
    `Dynamic configs for ${entity} are:`,
    ...entries.map(
      ([name, value]) => `  ${name}=${value} sensitive=false synonyms={${source}:${name}=${value}}`,
    ),
  ];
}
