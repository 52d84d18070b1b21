import { Report } from '../store/observation';
import type { Family } from './family';
import {
  LIST,
  matchAt,
  numberOrNull,
  PARTITION,
  partitionName,
  sticky,
  writerBefore,
} from './patterns';

const UNCLEAN = sticky`UNCLEAN partition change for (${PARTITION})`;
const VALUE = String.raw`(?:\[((?:${LIST})?)\]|(-?\d+))`;
const CHANGED_FIELD = new RegExp(String.raw`\b(\w{3,20}): ${VALUE} -> ${VALUE}`, 'g');
const ENDS_WITH_LOGGER = /\([\w.:$]+\)(?: \[[^\]]*\])?\s*$/;
const FAILED = sticky`Failed to elect leader for partition (${PARTITION})(?: under strategy (\w{1,80}(?:\(\w{1,5}\))?))?`;

/** Unclean and failed elections, as a controller logs them. */
export const electionLines: Family = (findings, line) => {
  function reportOf(fields: ReadonlyMap<string, string | undefined>, unclean?: true): Report {
    const report = new Report('uncleanChange');
    report.leader = numberOrNull(fields.get('leader'));
    report.leaderEpoch = numberOrNull(fields.get('leaderEpoch'));
    report.partitionEpoch = numberOrNull(fields.get('partitionEpoch'));
    report.isr = fields.get('isr') ?? null;
    report.replicas = fields.get('replicas') ?? null;
    report.details = findings.details({
      elr: fields.get('elr'),
      lastKnownElr: fields.get('lastKnownElr'),
      unclean,
    });
    return report;
  }

  return {
    'UNCLEAN partition change'(text, at) {
      const [, partition] = matchAt(UNCLEAN, text, at) ?? [];
      if (partition === undefined) return false;
      const before = new Map<string, string | undefined>();
      const after = new Map<string, string | undefined>();
      for (const match of text.slice(at, at + 4000).matchAll(CHANGED_FIELD)) {
        before.set(match[1] ?? '', match[2] ?? match[3]);
        after.set(match[1] ?? '', match[4] ?? match[5]);
      }
      // The partition epoch changes every time, and is printed last.
      const isComplete = after.has('partitionEpoch') || ENDS_WITH_LOGGER.test(text.slice(-300));
      if (!isComplete || !['leader', 'leaderEpoch', 'isr'].some((key) => after.has(key))) {
        return false;
      }
      for (const report of [reportOf(before), reportOf(after, true)]) {
        report.writer = writerBefore(text, at);
        findings.observe(partitionName(partition), report, line);
      }
      findings.modes.add('kraft');
      return true;
    },

    'Failed to elect leader'(text, at) {
      const [, partition, strategy] = matchAt(FAILED, text, at) ?? [];
      if (partition === undefined) return false;
      const report = new Report('failedElection');
      report.details = findings.details({ label: strategy });
      findings.modes.add('zookeeper');
      findings.observe(partitionName(partition), report, line);
      return true;
    },
  };
};
