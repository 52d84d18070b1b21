import { Report } from '../store/observation';
import type { Family } from './family';
import { LIST, matchAt, PARTITION, partitionName, sticky } from './patterns';

const SET = String.raw`(?:\w{0,12}Set\(|\[)((?:${LIST})?)[\])]`;
const MANAGER = sticky`(?:ReplicaManager broker=|Replica Manager on Broker )(\d+)\]`;
const WITH_SET = sticky`size of the current ISR (?:${SET}|: (\d+)) is insufficient to satisfy the min\.isr requirement of (\d+) for partition (?:[\w-]{22}:)?(${PARTITION})(?:, live replica\(s\) broker\.id are : ${SET})?`;
const WITH_COUNT = sticky`Number of insync replicas for partition (${PARTITION}) is \[(\d+)\], below required minimum \[(\d+)\]`;

/** A write with acks=all that the leader rejected. The broker is named on the exception's line or the one above. */
export const notEnoughReplicas: Family = (findings, line) => {
  let manager = { broker: 0, ordinal: -Infinity };

  function readManager(text: string, at: number): boolean {
    const match = matchAt(MANAGER, text, at);
    if (match === null) return false;
    manager = { broker: Number(match[1]), ordinal: line.ordinal };
    line.resumeAt = MANAGER.lastIndex;
    const isAppend = text.slice(at, at + 100).includes('Error processing append');
    if (isAppend) line.readNextLine = skipBarePrefix;
    return isAppend;
  }

  /** An empty line of a container's log still has the container's name. */
  function skipBarePrefix(): false {
    if (/^[\w.-]+ +\|\s*$/.test(line.text)) manager.ordinal++;
    return false;
  }

  function observe(printed: string, isr: string | null, isrSize: number, minIsr: number): true {
    const partition = partitionName(printed);
    const report = new Report('notEnoughReplicas');
    if (line.ordinal - manager.ordinal <= 1) report.writer = report.leader = manager.broker;
    report.isr = isr;
    report.details = findings.details({ isrSize, minIsr, underMinIsr: true });
    findings.observe(partition, report, line);
    const topic = partition.slice(0, partition.lastIndexOf('-'));
    const value = String(minIsr);
    findings.setting({ key: 'minIsr', value, source: 'enforced', topic }, report.form, line);
    return true;
  }

  return {
    'ReplicaManager broker': readManager,
    'Replica Manager on Broker': readManager,

    'size of the current ISR'(text, at) {
      const match = matchAt(WITH_SET, text, at);
      if (match === null) return false;
      const [, set, count, minIsr, partition = '', liveReplicas] = match;
      const size = count ?? set?.match(/\d+/g)?.length ?? 0;
      return observe(partition, set ?? liveReplicas ?? null, Number(size), Number(minIsr));
    },

    'Number of insync replicas'(text, at) {
      const [, partition, count, minIsr] = matchAt(WITH_COUNT, text, at) ?? [];
      return partition !== undefined && observe(partition, null, Number(count), Number(minIsr));
    },
  };
};
