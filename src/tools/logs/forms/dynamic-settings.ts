import type { LineForm } from '../evidence';
import { LIMITS } from '../limits';
import type { FoundSetting } from '../store/settings';
import { detach } from '../text/detach';
import { keyOfSetting, settingsIn } from './known-settings';
import type { Family, LineReader } from './family';
import { matchAt, sticky, TOPIC } from './patterns';
import { readCreatedLog } from './replica-paths';

const UPDATED = sticky`(?<=Updating (?:topic (${TOPIC})|broker \d+) )with new configuration`;
const CLUSTER = sticky`Updating cluster configuration`;
const CREATED = sticky`Created log for partition \[?(${TOPIC})[-,]\d+\]? in `;
const REPLAYED = sticky`Replayed ConfigRecord for ConfigResource\(type=(?:TOPIC, name='(${TOPIC})'|BROKER)`;
const REMOVED = /which set configuration ([\w.]{1,100}) to null\b/;
const TOPIC_RECORD = sticky`Replayed TopicRecord for topic (${TOPIC}) `;
const ZOOKEEPER_TOOL = sticky`Configs for topic '(${TOPIC})' are`;

/** A setting this soon after topic or feature records is part of a creation, or of what a controller replays as it starts. */
const REPLAY_MS = 10_000;

/** The first group of the pattern is the topic. */
function reader(pattern: RegExp, use: (topic: string | null, rest: string) => boolean): LineReader {
  return (text, at) => {
    const match = matchAt(pattern, text, at);
    return match !== null && use(match[1] ?? null, text.slice(at));
  };
}

/** Log lines that list a topic's settings, or those set at run time. */
export const dynamicSettings: Family = (findings, line) => {
  /** The topics of the latest run of topic and feature records, and when it ended. */
  const recorded = new Set<string>();
  let recordedAt = -Infinity;

  function report(
    topic: string | null,
    settings: readonly (readonly [FoundSetting['key'], FoundSetting['value']])[],
    form: LineForm = 'setting',
    extras: Pick<FoundSetting, 'origin' | 'isChange'> = {},
  ): boolean {
    const source = topic === null ? 'dynamic' : 'topic';
    for (const [key, value] of settings)
      findings.setting({ key, value, source, topic, ...extras }, form, line);
    return settings.length > 0;
  }

  const isRecent = (): boolean => (line.time ?? 0) <= recordedAt + REPLAY_MS;
  /** The line itself is not used, so it stays unrecognized. */
  function noteRecord(topic: string | null): false {
    if (!isRecent()) recorded.clear();
    if (topic !== null && recorded.size < LIMITS.partitions) recorded.add(detach(topic));
    recordedAt = line.time ?? recordedAt;
    return false;
  }

  const readCreated = reader(CREATED, (topic, rest) => report(topic, settingsIn(rest)));
  return {
    'with new configuration': reader(UPDATED, (topic, rest) => {
      const settings = settingsIn(rest);
      if (topic !== null && settings.every(([key]) => key !== 'minIsr'))
        findings.settings.lacksMinIsr(topic, 'overrides', line);
      return report(topic, settings);
    }),
    'Updating cluster configuration': reader(CLUSTER, (topic, rest) =>
      report(topic, settingsIn(rest)),
    ),
    'Created log for'(text, at) {
      readCreatedLog(findings, line, at);
      return readCreated(text, at);
    },
    'Replayed TopicRecord'(text, at) {
      const [, topic] = matchAt(TOPIC_RECORD, text, at) ?? [];
      return topic !== undefined && noteRecord(topic);
    },
    'FeatureLevelRecord setting': () => noteRecord(null),
    'Replayed ConfigRecord': reader(REPLAYED, (topic, rest) => {
      const removed = keyOfSetting(REMOVED.exec(rest)?.[1] ?? '');
      const settings = removed === null ? settingsIn(rest) : [[removed, null] as const];
      const isChange = !isRecent() || (topic !== null && !recorded.has(topic));
      return report(topic, settings, 'controllerConfig', { isChange });
    }),
    'Configs for topic': reader(ZOOKEEPER_TOOL, (topic, rest) =>
      report(topic, settingsIn(rest), 'setting', { origin: 'tool' }),
    ),
  };
};
