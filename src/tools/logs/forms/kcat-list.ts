import { Report } from '../store/observation';
import type { Family } from './family';
import { endsInsideIsr, isCutOff, LIST, matchAt, sticky, TOPIC } from './patterns';

const TOPIC_LINE = sticky`(?<=topic ["“](${TOPIC})["”] with (\d+)) partitions:`;
const ROW = sticky`(?<=partition (\d{1,9}), leader (-?\d+)), replicas: ?(${LIST})?, isrs: ?(${LIST})?`;
const BROKER_COUNT = sticky`(?<=(?:^|\s)(\d+)) brokers:\s*$`;
const TITLE = sticky`Metadata for (all topics|${TOPIC}) \(from broker`;
const TOPIC_COUNT = sticky`(?<=(?:^|\s)(\d+)) topics:\s*$`;
const BROKER = /\bbroker (\d+) at \S/;

/** `kcat -L`. A row belongs to the topic above it. */
export const kcatList: Family = (findings, line) => {
  let topic: string | undefined;

  /** A list with a line missing would make a live broker look dead, so only a complete one counts. */
  function expectBrokers(count: number): void {
    findings.saw('kcatBrokers');
    const { time } = line;
    const brokers: number[] = [];
    const readBroker = (): boolean => {
      const [, id] = BROKER.exec(line.text) ?? [];
      if (id === undefined) return false;
      if (brokers.push(Number(id)) < count) line.readNextLine = readBroker;
      else findings.brokers.addLive(brokers, time);
      return true;
    };
    line.readNextLine = readBroker;
  }

  return {
    'Metadata for '(text, at) {
      const [, scope] = matchAt(TITLE, text, at) ?? [];
      if (scope === undefined) return false;
      findings.outputs.announce(scope !== 'all topics');
      line.resumeAt = TITLE.lastIndex;
      return true;
    },

    ' topics:'(text, at) {
      const [, count] = matchAt(TOPIC_COUNT, text, at) ?? [];
      if (count !== undefined) findings.outputs.expectTopics(Number(count));
      return count !== undefined;
    },

    ' partitions:'(text, at) {
      const match = matchAt(TOPIC_LINE, text, at);
      if (match === null) return false;
      topic = match[1] ?? '';
      // A topic without partitions is one whose metadata could not be fetched.
      findings.outputs.header('kcatRow', topic, Number(match[2]) || null, line);
      findings.saw('kcatRow');
      line.resumeAt = TOPIC_LINE.lastIndex;
      return true;
    },

    ', replicas:'(text, at) {
      const match = matchAt(ROW, text, at);
      if (match === null || topic === undefined || isCutOff(text, ROW.lastIndex)) return false;
      const report = new Report('kcatRow');
      report.leader = Number(match[2]);
      report.replicas = match[3] ?? '';
      report.isr = match[4] ?? '';
      if (
        ROW.lastIndex === text.length &&
        endsInsideIsr(report.leader, report.replicas, report.isr)
      )
        return false;
      findings.observeRow(topic, match[1] ?? '', report, line);
      line.resumeAt = ROW.lastIndex;
      return true;
    },

    ' brokers:'(text, at) {
      const match = matchAt(BROKER_COUNT, text, at);
      if (match !== null) expectBrokers(Math.min(Number(match[1]), 10_000));
      return match !== null;
    },
  };
};
