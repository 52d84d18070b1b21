import type { BrokerEvent } from '../evidence';
import { Report } from '../store/observation';
import { parseBrokers } from '../store/pools';
import { parseObject } from '../wrappers/json-line';
import { keyOfSetting } from './known-settings';
import type { Family, LineReader } from './family';
import { matchAt, numberOrNull, sticky, TOPIC } from './patterns';

type Data = Readonly<Record<string, unknown>>;

const TYPE = sticky`(?<=(\{ ?"type": ?"([A-Z_]{1,60})))_RECORD"`;
const POSITION = /\boffset: (\d+)(?: (?:isValid: \w+ crc: \w+ )?(?:Create|LogAppend)Time: (\d+))?/;
const DUMPED_FILE = sticky`Dumping \S+\.(?<=(?:(\d{20})-\d{10})?\.)(log|checkpoint)\b`;
const NAME = new RegExp(`^${TOPIC}$`);
/** The value of `leader` in a change that leaves it as it is. */
const UNCHANGED = -2;
const RESOURCE = { topic: 2, broker: 4 };

/** `kafka-dump-log --cluster-metadata-decoder` */
export const metadataDump: Family = (findings, line) => {
  /** In a snapshot, the times are those of the snapshot. */
  let isSnapshot = false;
  /** A snapshot counts its own records from 0. Its name has the offset in the log at which it ends. */
  let snapshotEnd = 0;

  function partitionRecord(data: Data, offset: number | null, isWhole: boolean): void {
    const topicId = name(data['topicId']);
    const partition = integer(data['partitionId']);
    if (topicId === null || partition === null || partition < 0) return;
    const report = new Report(isWhole ? 'partitionRecord' : 'partitionChangeRecord');
    const list = (key: string) => brokers(data[key]) ?? (isWhole ? '' : undefined);
    const leader = integer(data['leader']);
    const isElection = !isWhole && leader !== null && leader >= 0;
    report.offset = offset;
    report.leader = leader === UNCHANGED ? null : leader;
    report.leaderEpoch = integer(data['leaderEpoch']);
    report.partitionEpoch = integer(data['partitionEpoch']);
    report.isr = brokers(data['isr']) ?? null;
    report.replicas = brokers(data['replicas']) ?? null;
    report.details = findings.details({
      elr: list('eligibleLeaderReplicas'),
      lastKnownElr: list('lastKnownElr') ?? list('lastKnownELR'),
      addingReplicas: list('addingReplicas'),
      removingReplicas: list('removingReplicas'),
      unclean: data['leaderRecoveryState'] === 1 || (isElection ? false : undefined),
    });
    findings.observeInDump(topicId, partition, report, line);
    findings.directories.addDumped(
      `${topicId}-${partition}`,
      report.replicas === null ? null : parseBrokers(report.replicas),
      Array.isArray(data['directories']) ? data['directories'].map((id) => name(id) ?? '') : null,
      isSnapshot ? snapshotEnd - 0.5 : (offset ?? line.ordinal),
    );
  }

  function brokerRecord(kind: BrokerEvent['kind'], data: Data): void {
    const broker = integer(data['brokerId'] ?? data['id']);
    if (broker === null || isSnapshot) return;
    findings.brokers.add(kind, broker, findings.sourceLine('brokerRecord', line), false);
  }

  const records: Readonly<Record<string, (data: Data, offset: number | null) => void>> = {
    PARTITION(data, offset) {
      partitionRecord(data, offset, true);
    },
    PARTITION_CHANGE(data, offset) {
      partitionRecord(data, offset, false);
    },
    TOPIC(data) {
      const [topicId, topic] = [name(data['topicId']), name(data['name'])];
      if (topicId !== null && topic !== null) findings.nameTopic(topicId, topic);
    },
    REMOVE_TOPIC(data) {
      const topicId = name(data['topicId']);
      if (topicId !== null) findings.removeTopic(topicId, line);
    },
    CLEAR_ELR(data) {
      findings.clearElr(name(data['topicName']), line);
    },
    REGISTER_BROKER(data) {
      const broker = integer(data['brokerId']);
      if (broker === null) return;
      const { rack, brokerEpoch } = data;
      if (typeof rack === 'string' || rack === null)
        findings.zones.register(broker, typeof brokerEpoch === 'number' ? brokerEpoch : -1, rack);
      const kind = findings.brokers.register(broker, name(data['incarnationId']));
      if (kind !== null) brokerRecord(kind, data);
    },
    BROKER_REGISTRATION_CHANGE(data) {
      if (data['inControlledShutdown'] === 1) brokerRecord('controlledShutdown', data);
      if (data['fenced'] === 1) brokerRecord('fenced', data);
      if (data['fenced'] === -1) brokerRecord('unfenced', data);
    },
    FENCE_BROKER(data) {
      brokerRecord('fenced', data);
    },
    UNFENCE_BROKER(data) {
      brokerRecord('unfenced', data);
    },
    CONFIG({ resourceType, resourceName, name: printedKey, value: printed }) {
      const key = keyOfSetting(name(printedKey) ?? '');
      const topic = resourceType === RESOURCE.topic ? name(resourceName) : null;
      if (key === null || (topic === null && resourceType !== RESOURCE.broker)) return;
      const value = typeof printed === 'string' ? printed : null;
      const source = topic === null ? 'dynamic' : 'topic';
      findings.setting({ key, value, source, topic, isChange: true }, 'configRecord', line);
    },
  };

  const readRecord: LineReader = (text, at) => {
    const [, opening = '', type] = matchAt(TYPE, text, at) ?? [];
    if (type === undefined) return false;
    const read = records[type];
    if (read !== undefined) {
      const start = at - opening.length;
      const data = parseObject(text.slice(start, text.lastIndexOf('}') + 1))?.['data'];
      if (typeof data !== 'object' || data === null) return false;
      const [, offset, time] = POSITION.exec(text.slice(0, start)) ?? [];
      line.time = isSnapshot ? null : numberOrNull(time);
      line.timeInherited = false;
      read(data as Data, numberOrNull(offset));
    }
    findings.saw('topicRecord');
    findings.modes.add('kraft');
    return true;
  };

  return {
    '_RECORD"': readRecord,
    // The same inside a line of JSON logging.
    '_RECORD\\': readRecord,
    'Dumping '(text, at) {
      const [, end = 0, extension] = matchAt(DUMPED_FILE, text, at) ?? [];
      if (extension === undefined) return false;
      isSnapshot = extension === 'checkpoint';
      snapshotEnd = Number(end);
      return true;
    },
  };
};

function integer(value: unknown): number | null {
  return typeof value === 'number' && value === (value | 0) ? value : null;
}

function name(value: unknown): string | null {
  return typeof value === 'string' && NAME.test(value) ? value : null;
}

function brokers(value: unknown): string | undefined {
  const isList = Array.isArray(value) && value.every((id) => integer(id) !== null);
  return isList ? value.join() : undefined;
}
