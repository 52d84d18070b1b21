import type { LineForm } from '../evidence';
import type { Origin } from '../store/topic-values';
import { settingsIn } from './known-settings';
import type { Family, LineReader } from './family';
import { matchAt, sticky, TOPIC } from './patterns';
import { readCreatedLog } from './replica-paths';

const UPDATED = sticky`(?<=Updating (?:topic (${TOPIC})|broker \d+) )with new configuration`;
const CLUSTER = sticky`Updating cluster configuration`;
const CREATED = sticky`Created log for partition \[?(${TOPIC})[-,]\d+\]? in `;
const REPLAYED = sticky`Replayed ConfigRecord for ConfigResource\(type=(?:TOPIC, name='(${TOPIC})'|BROKER)`;
const ZOOKEEPER_TOOL = sticky`Configs for topic '(${TOPIC})' are`;

/** A setting this soon after a topic's record is part of its creation, or of what a controller replays as it starts. */
const REPLAY_MS = 10_000;

/** Log lines that list a topic's settings, or those set at run time. The first group of a pattern is the topic. */
export const dynamicSettings: Family = (findings, line) => {
  let topicRecordAt = -Infinity;
  const reader =
    (pattern: RegExp, form: LineForm, origin: Origin = 'other'): LineReader =>
    (text, at) => {
      const match = matchAt(pattern, text, at);
      if (match === null) return false;
      const topic = match[1] ?? null;
      const source = topic === null ? 'dynamic' : 'topic';
      const settings = settingsIn(text.slice(at));
      const isChange =
        pattern === REPLAYED && topic !== null && (line.time ?? 0) > topicRecordAt + REPLAY_MS;
      for (const [key, value] of settings) {
        findings.setting({ key, value, source, topic, origin, isChange }, form, line);
      }
      return settings.length > 0;
    };

  const readCreated = reader(CREATED, 'setting');
  return {
    'with new configuration': reader(UPDATED, 'setting'),
    'Updating cluster configuration': reader(CLUSTER, 'setting'),
    'Created log for'(text, at) {
      readCreatedLog(findings, line, at);
      return readCreated(text, at);
    },
    'Replayed TopicRecord'() {
      topicRecordAt = line.time ?? topicRecordAt;
      return false;
    },
    'Replayed ConfigRecord': reader(REPLAYED, 'controllerConfig'),
    'Configs for topic': reader(ZOOKEEPER_TOOL, 'setting', 'tool'),
  };
};
