import type { LineForm } from '../evidence';
import { parseBrokers } from '../store/pools';
import type { Family, LineReader } from './family';
import {
  matchAt,
  numberOrNull,
  PARTITION,
  partitionName,
  sticky,
  topicIdAt,
  writerBefore,
} from './patterns';
import { printedDirectories, printedState } from './printed-state';

const SKIPPED = sticky`Skipped the become-\w+ state change for (?:partition )?(${PARTITION})`;
const CHANGED = sticky`Changed partition (${PARTITION}) (?:state )?from \w+ to \w+ with state `;
const REPLAYED = sticky`Replayed PartitionRecord for \w+ partition (${PARTITION})`;
const CACHED = sticky`.{0,4000}?\) for partition (${PARTITION})`;

/** Lines in which a broker or a controller prints a partition's whole state. */
export const wholeStateLines: Family = (findings, line) => {
  const reader =
    (form: LineForm, pattern: RegExp, mode: 'kraft' | 'zookeeper' | null): LineReader =>
    (text, at) => {
      const [, partition] = matchAt(pattern, text, at) ?? [];
      if (partition === undefined) return false;
      const topicId = topicIdAt(text, pattern.lastIndex);
      const isReplayed = form === 'replayedPartition';
      const report = printedState(form, text, at, findings, isReplayed ? topicId : undefined);
      if (report === null) return false;
      if (!isReplayed) findings.noteTopicId(partition, topicId, line);
      report.writer = writerBefore(text, at);
      if (form === 'skippedBecomeLeader') {
        report.highWatermark = numberOrNull(/Current high watermark (\d+),/.exec(text)?.[1]);
      }
      if (mode !== null) findings.modes.add(mode);
      else if (/controllerEpoch=-1|PartitionRegistration/.test(text)) findings.modes.add('kraft');
      findings.observe(partitionName(partition), report, line);
      const ids = form === 'cachedLeaderInfo' ? null : printedDirectories(text, at);
      if (ids !== null) {
        const replicas = parseBrokers(report.replicas ?? '');
        findings.directories.addRegistered(partition, replicas, ids, report.partitionEpoch ?? 0);
      }
      return true;
    };

  const cached = reader('cachedLeaderInfo', CACHED, 'zookeeper');
  return {
    'Skipped the become-leader': reader('skippedBecomeLeader', SKIPPED, null),
    'Skipped the become-follower': reader('skippedBecomeFollower', SKIPPED, null),
    'Changed partition': reader('changedPartition', CHANGED, 'zookeeper'),
    'Replayed PartitionRecord': reader('replayedPartition', REPLAYED, 'kraft'),
    'Cached leader info': cached,
    'cached leader info': cached,
  };
};
