// Only min.insync.replicas, unclean.leader.election.enable, replica.lag.time.max.ms and the version are kept. The
// first of these sources that has a value wins, and defaults are never assumed:
// - a message that applied the value, such as NotEnoughReplicasException;
// - the topic's configuration, from a describe header, kafka-configs, a log or a dump;
// - a broker or cluster value that was set at run time;
// - server.properties, "KafkaConfig values", environment variables or YAML.
//
// A value from the last two is uncertain if a topic could override it, and so is one on which lines disagree, unless a
// tool's output is proven newer than all of them. A later ConfigRecord with null drops a value. A topic's minimum is
// also dropped if a broker later lists the topic's settings without it, or if it is above 1 and a later describe
// header with a TopicId lacks it.
//
// The last known minimum also applies to the past, unless the topic was created again, dated lines give or remove an
// earlier value, or the value first appears in a ConfigRecord. It is then unknown for the earlier states.

import type { ClusterSettings, LineForm, Setting, SettingSource } from '../evidence';
import type { Line } from '../forms/line';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { Configurations } from './configurations';
import { hasTimeOfLog, momentOf } from './moment';
import { TopicValues, type Listing, type Mention, type Origin } from './topic-values';

export const SETTING_NAMES = {
  minIsr: 'min.insync.replicas',
  uncleanElection: 'unclean.leader.election.enable',
  lagTimeMs: 'replica.lag.time.max.ms',
  version: 'Kafka version',
} as const;

export type SettingKey = keyof typeof SETTING_NAMES;

const VALID: Readonly<Record<SettingKey, RegExp>> = {
  minIsr: /^[1-9]\d{0,8}$/,
  uncleanElection: /^(?:true|false)$/i,
  lagTimeMs: /^\d{1,15}$/,
  version: /^\d/,
};

export interface FoundSetting {
  readonly key: SettingKey;
  /** Null removes the value. */
  readonly value: string | null;
  readonly source: SettingSource;
  readonly topic: string | null;
  readonly origin?: Origin;
  readonly isChange?: boolean;
}

interface Entry extends Mention {
  /** Another value was seen from the same kind of source. */
  readonly isDisputed: boolean;
  readonly form: LineForm;
  readonly file: number;
  readonly line: number;
  readonly time: number | null;
}

/** The latest value of each known setting, by source and topic. No text outlasts its file, since it may hold passwords. */
export class Settings {
  readonly configurations = new Configurations();
  /** The last file with a static value that no log printed. */
  private configurationFile: number | null = null;
  private readonly entries = new Map<string, Entry>();
  private readonly values: TopicValues<Entry>;

  constructor(
    private readonly files: readonly string[],
    isInOrder: boolean,
  ) {
    this.values = new TopicValues(isInOrder);
  }

  add(
    { key, value: printed, source, topic, origin = 'other', isChange = false }: FoundSetting,
    form: LineForm,
    line: Line,
  ): void {
    const id = idOf(key, source, topic);
    if (printed !== null && !VALID[key].test(printed)) return;
    const value = detach((key === 'version' ? printed : printed?.toLowerCase()) ?? '');
    const { file, number } = line;
    const time = line.time === null ? null : Math.floor(line.time);
    const isUndated = origin === 'command' || (origin === 'tool' && hasTimeOfLog(line));
    const moment = momentOf(isUndated ? { ...line, time: null } : line);
    const entry = {
      value,
      origin,
      moment,
      isChange,
      isDisputed: false,
      form,
      file,
      line: number,
      time,
    };
    if (source !== 'static') this.values.add(idOf(key, 'topic', topic), entry);
    else if (time === null) this.configurationFile = file;
    if (printed === null) {
      // A controller's log can be read before or after the lines that its removal outdates.
      if (origin !== 'command' && (form !== 'controllerConfig' || time === null))
        this.entries.delete(id);
      return;
    }
    const old = this.entries.get(id);
    if (old === undefined ? this.entries.size >= LIMITS.partitions : old.value === value) return;
    // Within a properties file, the last value simply wins.
    const overrides = source === 'static' && old?.file === file && time === null;
    const isDisputed = old !== undefined && (old.isDisputed || !overrides);
    const isOlder = old !== undefined && time !== null && time < (old.time ?? 0);
    this.entries.set(detach(id), { ...(isOlder ? old : entry), isDisputed });
  }

  /** Notes a complete list of a topic's settings that has no minimum ISR. */
  lacksMinIsr(topic: string, listing: Listing, line: Line): void {
    if (!hasTimeOfLog(line))
      this.values.addAbsence(idOf('minIsr', 'topic', topic), listing, momentOf(line));
  }

  endFile(): void {
    const file = this.files.length - 1;
    this.configurations.endFile(file, this.files[file] ?? '', this.configurationFile === file);
  }

  cluster(): ClusterSettings {
    return {
      minIsr: this.minIsr(null),
      uncleanElection: this.uncleanElection(null),
      lagTimeMs: this.resolve('lagTimeMs', null, Number),
      version: this.resolve('version', null, String),
    };
  }

  minIsr(topic: string | null): Setting<number> | null {
    return this.resolve('minIsr', topic, Number);
  }

  /** From when the topic's latest minimum ISR holds, if it or the cluster's default was changed or removed. */
  minIsrSince(topic: string, minIsr: Setting<number> | null): number | null {
    const { values } = this;
    const [id, value] = [idOf('minIsr', 'topic', topic), `${minIsr?.value ?? 'unknown'}`];
    const override = this.entries.get(id);
    const own =
      values.changedAt(id, value) ??
      (override && this.removedAt('minIsr', 'topic', topic, override));
    const ofDefault = values.changedAt(idOf('minIsr', 'topic', null), value);
    return (
      own ?? (ofDefault !== null && values.heldBefore(id, value, ofDefault) ? null : ofDefault)
    );
  }

  uncleanElection(topic: string | null): Setting<boolean> | null {
    return this.resolve('uncleanElection', topic, (value) => value === 'true');
  }

  private removedAt(
    key: SettingKey,
    source: SettingSource,
    topic: string | null,
    { value, origin }: Entry,
  ): number | null {
    if (source === 'static') return null;
    // An applied or described value may be inherited, and a header omits Kafka's default of 1.
    const listings: Listing[] = [
      ...(source === 'topic' && origin !== 'tool' ? (['overrides'] as const) : []),
      ...(source === 'topic' && value !== '1' ? (['header'] as const) : []),
    ];
    const id = idOf(key, 'topic', source === 'dynamic' ? null : topic);
    return this.values.removedAt(id, value, listings);
  }

  /** A line of a configuration file may be overridden, ignored by the image, or meant for another topic. */
  private inScope(entry: Entry | undefined, key: SettingKey, topic: string | null) {
    if (key === 'lagTimeMs' || key === 'version') return entry;
    if (entry?.time !== null || !this.configurations.has(entry.file)) return entry;
    const found = this.configurations.find(key, topic);
    if (found === undefined) return undefined;
    const { file, line } = found.place;
    return { ...entry, value: String(found.value), file: this.files.indexOf(file ?? ''), line };
  }

  private resolve<Value>(
    key: SettingKey,
    topic: string | null,
    parse: (value: string) => Value,
  ): Setting<Value> | null {
    if (this.entries.size === 0) return null;
    const id = idOf(key, 'topic', topic);
    const settled = topic === null ? undefined : this.values.settled(id);
    const isReplaced = (entry: Entry | undefined) =>
      settled !== undefined &&
      (entry?.value !== settled.value || entry.isDisputed || entry.origin === 'command');
    const ofTopic = isReplaced(this.entries.get(id)) ? settled : this.entries.get(id);
    for (const source of ['enforced', 'topic', 'dynamic', 'static'] as const) {
      const isOfTopic = source === 'enforced' || source === 'topic';
      const stored = this.entries.get(idOf(key, source, isOfTopic ? topic : null));
      const entry =
        source === 'topic'
          ? ofTopic
          : source === 'static'
            ? this.inScope(stored, key, topic)
            : stored;
      if (entry === undefined || (source === 'enforced' && isReplaced(entry))) continue;
      if (this.removedAt(key, source, topic, entry) !== null) continue;
      const dependsOnCommand =
        (settled === undefined && this.values.hasCommand(id)) ||
        !this.values.outlastsCommands(settled ?? entry, idOf(key, 'topic', null));
      const { value, isDisputed, form, file, line, time } = entry;
      const isFinal = isOfTopic || key === 'lagTimeMs' || key === 'version';
      // A describe header also prints an inherited value, which a later change for the cluster replaces.
      const dynamic =
        form === 'describeHeader' ? this.entries.get(idOf(key, 'dynamic', null)) : undefined;
      const mayBeReplaced = dynamic?.value !== value && (dynamic?.time ?? 0) > (time ?? 0);
      const text = `${SETTING_NAMES[key]}${key === 'version' ? ': ' : '='}${value}`;
      return {
        value: parse(value),
        source,
        certain:
          isFinal &&
          !dependsOnCommand &&
          !isDisputed &&
          !mayBeReplaced &&
          (ofTopic?.value ?? value) === value,
        lines: [{ file: this.files[file] ?? '', line, text, form, writer: null, time }],
      };
    }
    return null;
  }
}

function idOf(key: SettingKey, source: SettingSource, topic: string | null): string {
  return `${key} ${source} ${topic ?? ''}`;
}
