import { Report, type TruncationOutcome } from '../store/observation';
import type { Family } from './family';
import {
  matchAt,
  METADATA_PARTITION,
  numberOrNull,
  PARTITION,
  partitionName,
  sticky,
  TOPIC,
} from './patterns';

const LOG = String.raw`(?<=Log partition=(${TOPIC}-\d{1,9}), dir=[^\]]{0,500}\] )`;
/** The groups are the partition, the offset and the high watermark. */
const MESSAGES: readonly (readonly [RegExp, TruncationOutcome])[] = [
  [sticky`${LOG}Truncating to offset (\d+)`, 'removed'],
  [sticky`${LOG}Truncating to (\d+) has no effect`, 'noEffect'],
  [sticky`Truncating log (${PARTITION}) to offset (\d+)`, 'attempted'],
  [
    sticky`Truncating partition (${PARTITION}) (?:to local high watermark |with \w{0,6}TruncationState[([]\w{0,6}[oO]ffset=)(\d+)`,
    'attempted',
  ],
  [
    sticky`Truncating (${PARTITION}) to offset (\d+) below high watermark (\d+)`,
    'belowHighWatermark',
  ],
];
const FETCHER = sticky`(?<=\[ReplicaFetcher replicaId=(\d+), leaderId=(\d+), fetcherId=\d+\] )`;

export const truncationLines: Family = (findings, line) => ({
  'Truncating '(text, at) {
    for (const [pattern, outcome] of MESSAGES) {
      const [, partition, offset, highWatermark] = matchAt(pattern, text, at) ?? [];
      if (partition === undefined) continue;
      // This log belongs to the controller quorum.
      if (partition === METADATA_PARTITION) return false;
      const fetcher = matchAt(FETCHER, text, at);
      const report = new Report('truncation');
      report.writer = numberOrNull(fetcher?.[1]);
      report.leader = numberOrNull(fetcher?.[2]);
      report.offset = Number(offset);
      report.highWatermark = numberOrNull(highWatermark);
      const endOffset =
        outcome === 'removed' ? findings.loadedEndOffsets.get(partition) : undefined;
      if (outcome === 'removed') findings.loadedEndOffsets.delete(partition);
      report.details = findings.details({ outcome, endOffset });
      findings.observe(partitionName(partition), report, line);
      return true;
    }
    return false;
  },
});
