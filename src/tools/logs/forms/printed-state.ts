// The fields of LeaderAndIsr(…), PartitionRegistration(…) and their relatives. Their order differs between versions.
import type { LineForm } from '../evidence';
import type { Findings } from '../store/findings';
import { Report } from '../store/observation';
import { LIST, matchAt, numberOrNull, sticky } from './patterns';

const NUMBER = sticky`(-?\d+)[,)]`;
/** `[1, 2]`, `List(1, 2)` or `1,2`. */
const BROKERS = sticky`(?:\[|\w{3,16}\()(${LIST})?[\])]|(${LIST})?(?:, ?[a-z]|\))`;
const DIRECTORIES = sticky`\[([\w, -]{22,2400})\]`;
const BEFORE_1_0 = new RegExp(
  String.raw`\(Leader:(-?\d+),ISR:(${LIST})?,LeaderEpoch:(-?\d+),(?:[\w:,)]{0,80}?AllReplicas:(${LIST})?\))?`,
);

/** The state that is printed after `from`, or null if one of its values is missing. */
export function printedState(
  form: LineForm,
  text: string,
  from: number,
  findings: Findings,
  topicId?: string,
): Report | null {
  const report = new Report(form);
  const leader = numberField(text, 'leader=', from);
  if (leader === null) return oldState(report, text.slice(from));
  report.leader = leader;
  report.leaderEpoch = numberField(text, 'leaderEpoch=', from);
  report.partitionEpoch =
    numberField(text, 'partitionEpoch=', from) ?? numberField(text, 'zkVersion=', from);
  report.isr = printedIsr(text, from) ?? null;
  report.replicas = listField(text, 'replicas=', from) ?? null;
  if (report.leaderEpoch === null || report.partitionEpoch === null || report.isr === null) {
    return null;
  }
  if (report.replicas === null && form !== 'changedPartition') return null;
  const recovery = valueAt(text, 'leaderRecoveryState=', from);
  const isRecovering = text.startsWith('RECOVERING', recovery) || text[recovery] === '1';
  report.details = findings.details({
    elr: listField(text, 'elr=', from),
    lastKnownElr: listField(text, 'lastKnownElr=', from),
    addingReplicas: listField(text, 'addingReplicas=', from),
    removingReplicas: listField(text, 'removingReplicas=', from),
    offlineReplicas: listField(text, 'offlineReplicas=', from),
    observers: listField(text, 'observers=', from),
    unclean: recovery >= 0 && isRecovering ? true : undefined,
    topicId,
  });
  return report;
}

/** The first ISR after `from`. */
export function printedIsr(text: string, from: number): string | undefined {
  const start = valueAt(text, 'isrWithBrokerEpoch=', from);
  if (start < 0) return listField(text, 'isr=', from);
  const end = text.indexOf('partitionEpoch=', start);
  return end < 0
    ? undefined
    : (text
        .slice(start, end)
        .match(/(?<=brokerId=)\d+/g)
        ?.join() ?? '');
}

/** The directory ids of a PartitionRegistration, in the order of its replicas. */
export function printedDirectories(text: string, from: number): string[] | null {
  const at = valueAt(text, 'directories=', from);
  return at < 0 ? null : (matchAt(DIRECTORIES, text, at)?.[1]?.split(/, ?/) ?? null);
}

function oldState(report: Report, text: string): Report | null {
  const match = BEFORE_1_0.exec(text);
  if (match === null) return null;
  report.leader = Number(match[1]);
  report.isr = match[2] ?? '';
  report.leaderEpoch = Number(match[3]);
  report.replicas = match[4] ?? null;
  return report;
}

/** The position after `key`, which ends in `=`, or -1. */
function valueAt(text: string, key: string, from: number): number {
  const at = text.indexOf(key, from);
  return at >= 0 && ' (,'.includes(text.charAt(at - 1)) ? at + key.length : -1;
}

function numberField(text: string, key: string, from: number): number | null {
  const at = valueAt(text, key, from);
  return at < 0 ? null : numberOrNull(matchAt(NUMBER, text, at)?.[1]);
}

export function listField(text: string, key: string, from: number): string | undefined {
  const at = valueAt(text, key, from);
  const match = at < 0 ? null : matchAt(BROKERS, text, at);
  return match === null ? undefined : (match[1] ?? match[2] ?? '');
}
