import type { Family, LineReader } from './family';
import { matchAt, sticky, TOPIC, TOPIC_ID } from './patterns';

const REPLAYED = sticky`Replayed RemoveTopicRecord for topic (${TOPIC}) with ID (${TOPIC_ID})?`;
const COMPLETED = sticky`Deletion of topic (${TOPIC}) successfully completed`;

/** What a controller logs once a topic is deleted, with KRaft and with ZooKeeper. */
export const topicDeletions: Family = (findings, line) => {
  const reader =
    (pattern: RegExp): LineReader =>
    (text, at) => {
      const [, topic, id = null] = matchAt(pattern, text, at) ?? [];
      if (topic !== undefined)
        findings.deletions.addDeletion(topic, id, findings.sourceLine('topicDeletion', line));
      return topic !== undefined;
    };
  return {
    'Replayed RemoveTopicRecord': reader(REPLAYED),
    'Deletion of topic ': reader(COMPLETED),
  };
};
