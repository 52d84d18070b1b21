import { leadingValue, withFallbacks } from '../../check/settings-text/syntax/assignments';
import { targetOf } from '../../check/settings-text/syntax/targets';
import type { SettingSource } from '../evidence';
import type { SettingKey } from '../store/settings';
import type { Origin } from '../store/topic-values';
import { keyOfSetting, KNOWN_NAMES, settingsIn } from './known-settings';
import type { Family, LineReader } from './family';
import { NodeSettings } from './node-settings';
import { matchAt, sticky, TOPIC } from './patterns';

/** What may stand before a key: a wrapper's prefix or a bit of YAML or shell, but neither prose nor a comment. */
const BEFORE_KEY =
  /(?:^|[|:>\]\t{-]|\S,(?=\s*\\?["']|\S|$)|^\s*\d+\s|\dZ|\bexport|\bENV|\s-e|--(?:env|override|config|add-config)=?)\s*\\?["']?(?:KAFKA_(?:CFG_)?)?$/;
const KEY = sticky`[\w.]+`;
const VALUE_FIELD = /\bvalue"?: ?(.*)/;
const DESCRIPTION = /\ssensitive=\w+(?: synonyms=\{(\w*))?/;
/** Words after a value make the line a sentence about the setting. */
const SENTENCE = /^[\w.]+ ?[=:] ?\w+ [a-z]+(?: |$)/;
const DESCRIBED = sticky`configs for (?:topic (${TOPIC}) are|brokers? (?:(\d{1,10}) are)?)`;
const ROLES = sticky`process\.roles ?= ?\[?([a-z, ]*)`;
const CLIENT = /(?:Producer|Consumer|AdminClient|Streams)$/;
const VERSION = sticky`Kafka version ?: (\d+(?:\.\d+){1,3}(?:-\w{1,12})?)`;

/** Properties, "KafkaConfig values", environment variables, YAML, and the output of `kafka-configs --describe`. */
export const staticSettings: Family = (findings, line) => {
  /** The topic that `kafka-configs` is describing. */
  let describedTopic: string | null = null;
  let isControllerOnly = false;
  /** A client logs its settings and then its own version, in the same words as a broker. */
  let isClientStarting = false;
  const node = new NodeSettings(findings, line);

  function set(
    key: SettingKey,
    value: string | null,
    source: SettingSource,
    topic: string | null,
    origin: Origin = 'other',
  ): true {
    // A controller prints a lag time too, but only brokers apply it.
    if (key !== 'lagTimeMs' || !isControllerOnly) {
      findings.setting({ key, value, source, topic, origin }, 'setting', line);
    }
    return true;
  }

  /** A value in a file or a command. A command whose target is on another line may apply to any topic. */
  function assign(key: SettingKey, value: string | null, text: string): true {
    const target = text.includes('--') ? targetOf(text) : undefined;
    const topic = target?.scope === 'topic' ? target.name : null;
    const isDynamic =
      target?.scope === 'broker' ||
      target?.scope === 'cluster' ||
      /--(?:add|delete)-config/.test(text);
    const source = topic !== null ? 'topic' : isDynamic ? 'dynamic' : 'static';
    return set(key, value, source, topic, source === 'static' ? 'other' : 'command');
  }

  const readSetting: LineReader = (text, at) => {
    const before = text.slice(Math.max(0, at - 300), at);
    const key = keyOfSetting(matchAt(KEY, text, at)?.[0] ?? '');
    if (key !== null && /--delete-config[ =]\S*$/.test(before)) return assign(key, null, text);
    if (key === null || !BEFORE_KEY.test(before) || /#|synonyms=/.test(before)) return false;
    const rest = text.slice(at, at + 1000);
    if (/\bname"?: ?["']?\w*$/.test(before)) {
      const readValue = (from: string) => {
        const [, value] = VALUE_FIELD.exec(from) ?? [];
        return value !== undefined && set(key, withFallbacks(leadingValue(value)), 'static', null);
      };
      if (!readValue(rest)) line.readNextLine = () => readValue(line.text);
      return true;
    }
    const [described, origin = ''] = DESCRIPTION.exec(rest) ?? [];
    const settings = settingsIn(rest.replace(/\s(?:#|sensitive=).*/, '')).filter(([, each]) =>
      /^\w+$/.test(each),
    );
    const value = settings[0]?.[1];
    if (value === undefined || SENTENCE.test(rest)) return false;
    if (described === undefined) {
      for (const [each, itsValue] of settings) assign(each, itsValue, text);
      return true;
    }
    if (describedTopic !== null) return set(key, value, 'topic', describedTopic, 'tool');
    if (origin === 'DYNAMIC_TOPIC_CONFIG') return false;
    return set(key, value, origin.startsWith('DYNAMIC') ? 'dynamic' : 'static', null);
  };

  const keywords = KNOWN_NAMES.flatMap((name) => [name, name.toUpperCase().replaceAll('.', '_')]);
  return {
    ...Object.fromEntries(keywords.map((keyword) => [keyword, readSetting])),
    ...node.readers(),

    'Config values'(text, at) {
      findings.zones.endBlocks();
      const owner = text.slice(Math.max(0, at - 20), at);
      if (CLIENT.test(owner)) isClientStarting = true;
      else if (owner.endsWith('Kafka')) isClientStarting = false;
      return false;
    },

    // As in `[Producer clientId=…]` and `[Consumer clientId=…]`.
    'er clientId'() {
      findings.hasClientLines = true;
      return false;
    },

    'configs for '(text, at) {
      const match = matchAt(DESCRIBED, text, at);
      if (match !== null) describedTopic = match[1] ?? null;
      if (match === null || describedTopic !== null) node.describe(null);
      else node.describe(match[2] === undefined ? 'default' : Number(match[2]));
      if (match?.[1] !== undefined) findings.outputs.expectTopic(match[1]);
      return match !== null;
    },

    'process.roles'(text, at) {
      const [, roles] = matchAt(ROLES, text, at) ?? [];
      if (roles !== undefined) isControllerOnly = roles.trim() === 'controller';
      return node.read(text, at);
    },

    'Kafka version'(text, at) {
      const [, value] = matchAt(VERSION, text, at) ?? [];
      if (value === undefined) return false;
      const found = { key: 'version', value, source: 'static', topic: null } as const;
      if (!isClientStarting) findings.setting(found, 'kafkaVersion', line);
      isClientStarting = false;
      return true;
    },
  };
};
