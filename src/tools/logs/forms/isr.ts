import type { LaggingReplica } from '../evidence';
import { Report } from '../store/observation';
import type { Family, LineReader } from './family';
import {
  isCutOff,
  LIST,
  matchAt,
  numberOf,
  numberOrNull,
  PARTITION,
  partitionName,
  partitionPrefix,
  sticky,
  type PartitionPrefix,
} from './patterns';
import { printedIsr } from './printed-state';

const PROPOSAL = sticky`\w+ ISR (?:for partition (${PARTITION}) )?from (${LIST}) to (${LIST})(\.(?:\s+Leader: \(highWatermark: (\d+), endOffset: (\d+)\))?)?`;
const UPDATE = sticky`ISR updated (?:from AlterIsr )?to \[?(${LIST})\]?\s+(\(under-min-isr\)\s+)?and (?:zkV|v)ersion updated to (?:\[(\d+)\]|(\d+))`;
const STALE_VERSION = sticky`Cached zkVersion \[?\d`;
const FAILED = sticky`Failed to alter partition to Pending(Expand|Shrink)Isr`;
const LAGGING = /\(brokerId: (\d+), endOffset: (-?\d+)(?:, lastCaughtUpTimeMs: (-?\d+))?\)/g;

/** What a leader logs when it changes the ISR. */
export const isrLines: Family = (findings, line) => {
  const synchronous = findings.details({ synchronous: true });
  const underMinIsr = findings.details({ underMinIsr: true });
  const staleVersion = findings.details({ label: 'STALE_ZK_VERSION' });
  // The lines of one change follow each other.
  let lastPrefix: PartitionPrefix | null = null;
  const prefixAt = (text: string, at: number) =>
    (lastPrefix = partitionPrefix(text, at, lastPrefix));

  const proposal =
    (form: 'shrinkingIsr' | 'expandingIsr'): LineReader =>
    (text, at) => {
      const match = matchAt(PROPOSAL, text, at);
      if (match === null) return false;
      const isSynchronous = match[4] === undefined;
      if (isSynchronous && isCutOff(text, PROPOSAL.lastIndex)) return false;
      const prefix = prefixAt(text, at);
      if (prefix === null) return false;
      const report = new Report(form);
      report.writer = report.leader = prefix.broker;
      report.isr = match[2] ?? '';
      report.proposedIsr = match[3] ?? '';
      report.highWatermark = numberOrNull(match[5]);
      report.offset = numberOrNull(match[6]);
      if (isSynchronous) report.details = synchronous;
      if (form === 'expandingIsr' || match[1] !== undefined) findings.modes.add('zookeeper');
      const partition = match[1] === undefined ? prefix.partition : partitionName(match[1]);
      findings.observe(partition, report, line);
      return true;
    };

  return {
    'Shrinking ISR': proposal('shrinkingIsr'),
    'Expanding ISR': proposal('expandingIsr'),

    'ISR updated'(text, at) {
      const match = matchAt(UPDATE, text, at);
      const prefix = prefixAt(text, at);
      if (match === null || prefix === null) return false;
      const report = new Report('isrUpdated');
      report.writer = report.leader = prefix.broker;
      report.isr = match[1] ?? '';
      report.partitionEpoch = numberOrNull(match[3] ?? match[4]);
      if (match[2] !== undefined) report.details = underMinIsr;
      findings.observe(prefix.partition, report, line);
      return true;
    },

    'Cached zkVersion'(text, at) {
      const prefix = prefixAt(text, at);
      if (prefix === null || matchAt(STALE_VERSION, text, at) === null) return false;
      const report = new Report('cachedZkVersion');
      report.writer = prefix.broker;
      report.details = staleVersion;
      findings.modes.add('zookeeper');
      findings.observe(prefix.partition, report, line);
      return true;
    },

    'Failed to alter partition'(text, at) {
      const [, change] = matchAt(FAILED, text, at) ?? [];
      const prefix = prefixAt(text, at);
      if (change === undefined || prefix === null) return false;
      const report = new Report('failedToAlter');
      report.writer = prefix.broker;
      report.isr = printedIsr(text, at) ?? null;
      report.details = findings.details({
        change: change === 'Expand' ? 'expand' : 'shrink',
        label: /rejected the request with ([A-Z_]{1,60})/.exec(text)?.[1],
      });
      findings.observe(prefix.partition, report, line);
      return true;
    },
  };
};

/** The followers that a "Shrinking ISR" line lists. */
export function laggingReplicasIn(text: string): LaggingReplica[] {
  const replicas: LaggingReplica[] = [];
  // `matchAll` would copy the pattern for each line.
  for (let match = matchAt(LAGGING, text, 0); match !== null; match = LAGGING.exec(text)) {
    const time = numberOrNull(match[3]) ?? 0;
    replicas.push({
      broker: numberOf(match[1] ?? ''),
      endOffset: numberOf(match[2] ?? ''),
      lastCaughtUpTime: time > 0 ? time : null,
    });
  }
  return replicas;
}
