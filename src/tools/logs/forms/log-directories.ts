import type { Family, LineReader } from './family';
import { matchAt, sticky } from './patterns';

const MANAGER = sticky`(?<=\[ReplicaManager broker=(\d+)\] )`;
/** The lines of one failure follow each other within this time. */
const SAME_FAILURE_MS = 60_000;

/** A log directory that fails. Only the ReplicaManager's line names the broker. */
export const logDirectories: Family = (findings, line) => {
  let failed: { broker: number; time: number } | null = null;

  const reader =
    (kind: 'logDirFailed' | 'stopped'): LineReader =>
    (text, at) => {
      const [, named] = matchAt(MANAGER, text, at) ?? [];
      const time = line.time ?? 0;
      if (named !== undefined) failed = { broker: Number(named), time };
      if (failed === null || Math.abs(time - failed.time) > SAME_FAILURE_MS) {
        findings.unread.report('noBroker', text, line.number);
      } else {
        const source = { ...findings.sourceLine('brokerLifecycle', line), writer: failed.broker };
        findings.brokers.add(kind, failed.broker, source, false);
      }
      return true;
    };

  return {
    'Stopping serving replicas in dir': reader('logDirFailed'),
    'Stopping serving logs in dir': reader('logDirFailed'),
    'Shutdown broker because all log dirs': reader('stopped'),
    'Shutdown broker because the metadata log dir': reader('stopped'),
    'Shutdown broker because some log directory': reader('stopped'),
  };
};
