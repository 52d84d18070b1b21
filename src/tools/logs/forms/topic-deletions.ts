import type { Family, LineReader } from './family';
import { matchAt, sticky, TOPIC, TOPIC_ID } from './patterns';

const REPLAYED = sticky`Replayed RemoveTopicRecord for topic (${TOPIC}) with ID (${TOPIC_ID})?`;
const COMPLETED = sticky`Deletion of topic (${TOPIC}) successfully completed`;
const CREATING = sticky`Creating new partition (${TOPIC}-\d{1,9}) with topic id (${TOPIC_ID})`;
const RENAMED = sticky`Log for partition (${TOPIC}-\d{1,9}) is renamed to .{1,1000}?([0-9a-f]{1,7})-delete and is scheduled for deletion`;

/** What a controller logs once a topic is deleted, with KRaft and with ZooKeeper, and what a broker logs for each replica. */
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

    // A broker logs this as it starts too, so it proves only the id.
    'Creating new partition '(text, at) {
      const [, partition, id] = matchAt(CREATING, text, at) ?? [];
      if (partition !== undefined) findings.noteTopicId(partition, id, line);
      return false;
    },

    'Log for partition '(text, at) {
      const [, partition, folderId = ''] = matchAt(RENAMED, text, at) ?? [];
      if (partition === undefined || line.time === null) return false;
      findings.deletedReplicas.add(partition, parseInt(folderId, 16), Math.floor(line.time));
      return true;
    },
  };
};
