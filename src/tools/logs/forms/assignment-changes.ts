import { Report } from '../store/observation';
import type { Family } from './family';
import { matchAt, sticky, TOPIC } from './patterns';
import { listField } from './printed-state';

/** Kafka 4.4 adds `. (isr: …)` to the name. Before that, only the logger follows, and a final dot is a part of the name. */
const CHANGE = sticky`Replayed partition assignment change PartitionChangeRecord\(partitionId=(\d{1,9}),.{0,4000}?\) for topic (${TOPIC}?)(?:\. \((?:\w+: |\))|(?![\w.-]))`;

/** The start of a reassignment, as a KRaft controller logs it. The record has no epochs, so it gives no state. */
export const assignmentChanges: Family = (findings, line) => ({
  'Replayed partition assignment change'(text, at) {
    const [, partition, topic] = matchAt(CHANGE, text, at) ?? [];
    if (partition === undefined || topic === undefined) return false;
    const addingReplicas = listField(text, 'addingReplicas=', at);
    const removingReplicas = listField(text, 'removingReplicas=', at);
    if (!addingReplicas && !removingReplicas) return true;
    const report = new Report('assignmentChange');
    report.details = findings.details({ addingReplicas, removingReplicas });
    findings.observe(`${topic}-${partition}`, report, line);
    return true;
  },
});
