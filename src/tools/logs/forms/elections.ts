import { Report } from '../store/observation';
import type { Family, LineReader } from './family';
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
const SELECTED = sticky`Selected new leader and ISR \{"leader":(-?\d+),"leader_epoch":(\d+),"isr":\[(${LIST})?\]\} for offline partition (${PARTITION})`;
const DATA_LOSS = sticky`No broker in ISR is alive for (${PARTITION})\. Elect leader (\d+) from`;
const FAILED = sticky`(?:Failed to elect|error while electing) leader for partition (${PARTITION})(?: under strategy (\w{1,80}(?:\(\w{1,5}\))?))?`;

type Fields = ReadonlyMap<string, string | undefined>;

/** Unclean and failed elections, as a controller logs them. */
export const electionLines: Family = (findings, line) => {
  function reportOf(fields: Fields, unclean?: boolean): Report {
    const report = new Report('uncleanChange');
    report.leader = numberOrNull(fields.get('leader'));
    report.leaderEpoch = numberOrNull(fields.get('leaderEpoch'));
    report.partitionEpoch = numberOrNull(fields.get('partitionEpoch'));
    report.isr = fields.get('isr') ?? null;
    report.replicas = fields.get('replicas') ?? null;
    report.details = findings.details({
      elr: fields.get('elr'),
      lastKnownElr: fields.get('lastKnownElr'),
      addingReplicas: fields.get('addingReplicas'),
      removingReplicas: fields.get('removingReplicas'),
      unclean,
    });
    return report;
  }

  const readFailure: LineReader = (text, at) => {
    const [, partition, strategy] = matchAt(FAILED, text, at) ?? [];
    if (partition === undefined) return false;
    const report = new Report('failedElection');
    report.details = findings.details({ label: strategy });
    findings.modes.add('zookeeper');
    findings.observe(partitionName(partition), report, line);
    return true;
  };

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
      if (!isComplete || after.size === 0) return false;
      findings.modes.add('kraft');
      if (!['leader', 'leaderEpoch', 'isr'].some((key) => after.has(key))) return true;
      for (const report of [
        reportOf(before),
        reportOf(after, text.includes('-> RECOVERING', at) || isUncleanElection(before, after)),
      ]) {
        report.writer = writerBefore(text, at);
        findings.observe(partitionName(partition), report, line);
      }
      return true;
    },

    'No broker in ISR is alive'(text, at) {
      const [, partition, leader = ''] = matchAt(DATA_LOSS, text, at) ?? [];
      if (partition === undefined) return false;
      const report = new Report('selectedLeader');
      report.leader = Number(leader);
      report.isr = leader;
      report.details = findings.details({ unclean: true });
      findings.modes.add('zookeeper');
      findings.observe(partitionName(partition), report, line);
      return true;
    },

    'Selected new leader and ISR'(text, at) {
      const [, leader, epoch, isr = '', partition] = matchAt(SELECTED, text, at) ?? [];
      if (partition === undefined) return false;
      const report = new Report('selectedLeader');
      report.leader = Number(leader);
      report.leaderEpoch = Number(epoch);
      report.isr = isr;
      findings.modes.add('zookeeper');
      findings.observe(partitionName(partition), report, line);
      return true;
    },

    'Failed to elect leader': readFailure,
    'error while electing leader': readFailure,
  };
};

/** Kafka 4.4 logs every change of a partition that is still RECOVERING as unclean, so the fields decide. */
function isUncleanElection(before: Fields, after: Fields): boolean {
  const leader = after.get('leader') ?? '-1';
  const eligible = ['isr', 'elr'].flatMap((list) => before.get(list)?.split(/, ?/) ?? []);
  // An ISR that is not printed has not changed, and so had the new leader already.
  return (
    leader !== '-1' &&
    before.has('isr') &&
    !eligible.includes(leader) &&
    !completesReassignment(before, after)
  );
}

/**
 * KAFKA-19212: before 4.1, a controller calls every election unclean whose winner was not in the previous ISR. That
 * includes a new replica that joins the ISR and takes over from a live leader in the change that ends a reassignment.
 */
function completesReassignment(before: Fields, after: Fields): boolean {
  const added = before.get('addingReplicas')?.split(/, ?/) ?? [];
  return (
    after.get('addingReplicas') === '' &&
    added.includes(after.get('leader') ?? 'none') &&
    before.get('leader') !== '-1'
  );
}
