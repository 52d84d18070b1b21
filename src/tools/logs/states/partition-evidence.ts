import {
  FAMILY_OF_FORM,
  type PartitionEvidence,
  type PartitionFact,
  type PartitionState,
  type Setting,
  type SourceLine,
} from '../evidence';
import { deletionTime } from '../explain/incarnations';
import { laggingReplicasIn } from '../forms/isr';
import { LIMITS } from '../limits';
import type { ElrClearing, Findings } from '../store/findings';
import type { Deletion } from '../store/topic-deletions';
import { hasLateTrouble, lateOutages, type BrokerNews } from './after-output';
import { annotateDump } from './annotate-dump';
import { splitAtDeletions, withDeletionsOfReplicas } from './deletions';
import type { Draft, LineRef } from './draft';
import { dumpSteps } from './dump-steps';
import { withFetcher } from './fetcher';
import { History } from './history';
import { areUnordered, isUndated, latestOutputs, placeOf } from './latest-outputs';
import { logSteps } from './log-steps';
import { rowsOf, type PartitionRows } from './partitions';
import { replicasAtEnd, withLastReplicas } from './undated-output';

const LINES_PER_STATE = 3;

/** What all partitions of a topic share. */
export interface TopicEvidence extends Pick<
  PartitionEvidence,
  'topicId' | 'minIsr' | 'uncleanElection' | 'capsMinIsr'
> {
  readonly minIsrSince: number | null;
  readonly elrClearings: readonly ElrClearing[];
  readonly deletions: readonly Deletion[];
}

export function partitionEvidence(
  findings: Findings,
  entry: PartitionRows,
  topic: TopicEvidence,
  news: BrokerNews,
): PartitionEvidence {
  const chain = rowsOf(findings.rows, entry.observed === null ? [] : [entry.observed]);
  const deletions = findings.deletedReplicas.isEmpty
    ? topic.deletions
    : withDeletionsOfReplicas(
        findings,
        `${entry.topic}-${entry.partition}`,
        chain,
        topic.deletions,
      );
  const log = logHistory(findings, chain, deletions);
  const dump = entry.topicId === null ? null : dumpHistory(findings, entry, topic);
  const draft = (dump ?? log).finish();
  if (dump !== null && !annotateDump(draft, log.finish())) {
    findings.limitsReached.add('dumpPeriod');
  }
  if (draft.omittedStates + draft.omittedFacts > 0) findings.limitsReached.add('history');
  const history = withFetcher(withLines(draft, findings), findings.fetchers.of(entry));
  const deletedAt = deletionTime(history);
  const latest = latestOutputs(findings, entry.topic, chain, deletedAt);
  const atEnd = dump === null ? replicasAtEnd(history.states, latest.lastOutput) : null;
  const replicas = atEnd ?? (dump ?? log).replicas;
  const states = atEnd === null ? history.states : withLastReplicas(history.states, atEnd);
  const isDescribed = latest.lastOutput !== null;
  return {
    topic: entry.topic,
    topicId: entry.topicId ?? topic.topicId,
    partition: entry.partition,
    replicas,
    directories: findings.directories.of(entry.topic, entry.topicId, entry.partition, replicas),
    fromMetadataDump: dump !== null,
    states: topic.minIsrSince === null ? states : predating(states, topic.minIsrSince),
    facts: history.facts,
    lastOutput: latest.lastOutput,
    rivalOutputs: latest.rivalOutputs,
    lateOutages: lateOutages(latest, history, news),
    hasLateTrouble: hasLateTrouble(latest, history),
    omittedStates: draft.omittedStates,
    minIsr: unlessOfLaterTopic(topic.minIsr, deletedAt, isDescribed),
    uncleanElection: unlessOfLaterTopic(topic.uncleanElection, deletedAt, isDescribed),
    capsMinIsr: topic.capsMinIsr,
  };
}

/** A topic can be created again with fewer partitions, and its settings say nothing about the others. */
function unlessOfLaterTopic<Value>(
  setting: Setting<Value> | null,
  deletedAt: number | null,
  isDescribed: boolean,
): Setting<Value> | null {
  if (deletedAt === null || (setting?.source !== 'topic' && setting?.source !== 'enforced'))
    return setting;
  const time = setting.lines[0]?.time ?? null;
  return (time === null ? isDescribed : time <= deletedAt) ? setting : null;
}

function predating(states: readonly PartitionState[], minIsrSince: number): PartitionState[] {
  const last = states.findLastIndex(({ time }) => time !== null && time < minIsrSince);
  return states.map((state, index) => (index <= last ? { ...state, predatesMinIsr: true } : state));
}

function logHistory(
  findings: Findings,
  chain: Int32Array,
  deletions: readonly Deletion[],
): History {
  const parts = splitAtDeletions(findings.rows, withoutRepeatedChanges(findings, chain), deletions);
  function historyFrom(first: number): History {
    const history = new History(
      false,
      (one, other) => areUnordered(findings, one, other),
      (row) => isUndated(findings, row),
    );
    let index = 0;
    for (const { rows, deletion } of parts) {
      for (const step of logSteps(findings.rows, rows, (row) => placeOf(findings, row), true)) {
        if (index++ < first) history.omit(step);
        else history.add(step);
      }
      if (deletion !== null) history.deleteTopic(deletion.line, deletion.time);
    }
    return history;
  }
  // In a very long history, the last lines usually give all the states that are kept.
  const first = chain.length - LINES_PER_STATE * (LIMITS.statesPerPartition + 1);
  const latest = first > 0 ? historyFrom(first) : null;
  return latest?.overflows ? latest : historyFrom(0);
}

/** Brokers log a reassignment with its epochs, so a controller's line counts only where they log nothing. */
function withoutRepeatedChanges({ rows, forms }: Findings, chain: Int32Array): Int32Array {
  const isLogged = (row: number): boolean => FAMILY_OF_FORM[rows.form(row)] === 'stateChangeLog';
  return forms.has('assignmentChange') && chain.some(isLogged)
    ? chain.filter((row) => rows.form(row) !== 'assignmentChange')
    : chain;
}

function dumpHistory(
  { rows, removedTopics }: Findings,
  { dumped, topicId }: PartitionRows,
  { elrClearings }: TopicEvidence,
): History {
  const history = new History(true);
  let cleared = 0;
  function clearBefore(place: number): void {
    for (let next; (next = elrClearings[cleared]); cleared++) {
      if (rows.place(next.beforeRow, next.file) > place) return;
      history.clearElr(next.line, next.line.time);
    }
  }
  for (const step of dumpSteps(rows, rowsOf(rows, dumped))) {
    clearBefore(rows.place(step.seen.row));
    history.add(step);
  }
  clearBefore(Infinity);
  const removal = removedTopics.get(topicId ?? '');
  if (removal !== undefined) history.deleteTopic(removal, removal.time);
  return history;
}

function withLines(draft: Draft, { rows }: Findings): Pick<PartitionEvidence, 'states' | 'facts'> {
  const lineOf = (line: LineRef): SourceLine =>
    typeof line === 'number' ? rows.sourceLine(line) : line;
  // The draft is used up, because copying each state would take much longer.
  for (const { lines } of draft.states) lookUp(lines, lineOf);
  return {
    states: draft.states as PartitionState[],
    facts: draft.facts.map((fact): PartitionFact => {
      const { details, time, lineCount } = fact;
      const lines = lookUp(fact.lines, lineOf);
      const afterState = fact.afterState - draft.omittedStates;
      if (details.kind !== 'proposal')
        return Object.assign({ time, lines, lineCount, afterState }, details);
      // Spelled out, because most facts of a long log are proposals.
      const { kind, change, broker, from, to, highWatermark, endOffset, answer } = details;
      const outOfSync = laggingReplicasIn(lines[0]?.text ?? '');
      return {
        time,
        lines,
        lineCount,
        afterState,
        kind,
        change,
        broker,
        from,
        to,
        highWatermark,
        endOffset,
        outOfSync,
        answer,
      };
    }),
  };
}

function lookUp(lines: LineRef[], lineOf: (line: LineRef) => SourceLine): SourceLine[] {
  for (let at = 0; at < lines.length; at++) lines[at] = lineOf(lines[at] ?? 0);
  return lines as SourceLine[];
}
