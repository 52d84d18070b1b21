import { Report } from '../store/observation';
import type { Family, LineReader } from './family';
import {
  LIST,
  matchAt,
  numberOrNull,
  PARTITION,
  partitionName,
  partitionPrefix,
  sticky,
  topicIdAt,
  writerBefore,
} from './patterns';

const SUBJECT = sticky`(?<=((?:(Leader|Follower) )?(?<![\w.-])(${PARTITION})(?: with topic id \S{1,60})? ))`;
const START = sticky`starts at [Ll]eader [Ee]poch (\d+) from offset (-?\d+)(?: with (?:partition epoch (\d+)(?:,| and) )?high watermark (-?\d+))?`;
const LEADER_REST = sticky`,? ISR \[(${LIST})?\](?:,? adding ?[Rr]eplicas \[(${LIST})?\](?: and)? removing ?[Rr]eplicas \[(${LIST})?\](\s*\(under-min-isr\))?)?`;
const PREVIOUS_LEADER = sticky` ?\. Previous leader (?:Some\(|Optional\[)(\d{1,9})[)\]]`;
const FOLLOWER_REST = sticky`\. (?:Current leader is (-?\d+)|Previous)`;
const RECOVERING = sticky`(?<=(The topic partition (${PARTITION}) ))was marked as RECOVERING`;

/** What a broker logs when it becomes leader or follower. Some versions name the new leader as the previous one. */
export const leadershipLines: Family = (findings, line) => {
  /** A leader logs this mark of an unclean election (EL-8) just before its start. */
  let recovering: string | null = null;

  function completeLeader(report: Report, text: string, at: number, isMarked: boolean): boolean {
    const match = matchAt(LEADER_REST, text, at);
    if (match === null) return false;
    const [whole, isr = '', adding = '', removing = '', mark] = match;
    report.isr = isr;
    if (!whole.includes('removing')) return true;
    const previous = numberOrNull(matchAt(PREVIOUS_LEADER, text, at + whole.length)?.[1]);
    report.details = findings.details({
      previousLeader: previous === null || previous === report.leader ? undefined : previous,
      addingReplicas: adding,
      removingReplicas: removing,
      underMinIsr: mark === undefined ? undefined : true,
      unclean: isMarked || undefined,
    });
    return true;
  }

  function completeFollower(report: Report, text: string, at: number): boolean {
    const match = matchAt(FOLLOWER_REST, text, at);
    report.leader = numberOrNull(match?.[1]);
    // The versions that print the partition epoch also print the leader.
    return report.highWatermark !== null && (report.partitionEpoch === null || match !== null);
  }

  const read: LineReader = (text, at) => {
    const [, subject = '', role, partition] = matchAt(SUBJECT, text, at) ?? [];
    const match = matchAt(START, text, at);
    if (partition === undefined || match === null) return false;
    const start = at - subject.length;
    const report = new Report(role === 'Follower' ? 'followerStarts' : 'leaderStarts');
    report.writer = writerBefore(text, start) ?? partitionPrefix(text, start)?.broker ?? null;
    report.leader = report.writer;
    report.leaderEpoch = Number(match[1]);
    report.offset = Number(match[2]);
    report.partitionEpoch = numberOrNull(match[3]);
    report.highWatermark = numberOrNull(match[4]);
    const isMarked = recovering === `${report.writer} ${partition}`;
    if (isMarked) recovering = null;
    if (role === 'Leader' && !completeLeader(report, text, START.lastIndex, isMarked)) return false;
    if (role === 'Follower' && !completeFollower(report, text, START.lastIndex)) return false;
    findings.observe(partitionName(partition), report, line);
    const afterPartition = start + subject.indexOf(partition) + partition.length;
    if (role === 'Leader') findings.noteTopicId(partition, topicIdAt(text, afterPartition), line);
    return true;
  };

  return {
    'starts at leader epoch': read,
    'starts at Leader Epoch': read,

    'was marked as RECOVERING'(text, at) {
      const [, subject = '', partition] = matchAt(RECOVERING, text, at) ?? [];
      if (partition === undefined) return false;
      recovering = `${writerBefore(text, at - subject.length)} ${partition}`;
      return true;
    },
  };
};
