import type { Reported } from '../store/symptoms';
import type { Family, LineReader } from './family';
import { matchAt, sticky } from './patterns';

const FETCHER = String.raw`\[ReplicaFetcher replicaId=(\d{1,9}), leaderId=(\d{1,9}), fetcherId=\d+\] `;
const AFTER_FETCHER = sticky`(?<=${FETCHER})`;
const NO_CONNECTION = sticky`(?<=${FETCHER}Connection to node \d+ (?:\(.{1,300}\) )?)`;
const CANCELLED = sticky`(?<=${FETCHER}|\[RaftManager (?:nodeI|i)d=\d+\] ).{0,200}?since send: (\d+)ms.{0,60}?request timeout: (\d+)ms`;
const OLD_FETCHER = sticky`(?<=\[ReplicaFetcherThread-\d+-(\d{1,9})\][,:]? )`;
const NO_ZOOKEEPER = sticky`have not heard from server in (\d+)ms`;
const OFFLINE = sticky`(?<=Broker (\d{1,9}) )stopped fetcher for partitions .*in the failed log directory`;

/** A leader responds to a fetch within replica.fetch.wait.max.ms, 0.5 s by default, and a running process notices a timeout at once. */
const OVERDUE_MS = 5_000;

/** A healthy broker hears from ZooKeeper only this often: a third of the default session. */
const PING_MS = 6_000;

/** What brokers log when they cannot fetch from each other, were frozen, or start after a crash. */
export const symptomLines: Family = (findings, line) => {
  function report(found: Omit<Reported, 'from' | 'until'>, lastedMs = 0): true {
    const { symptoms } = findings;
    if (typeof found.observer === 'number') symptoms.noteWriter(found.observer);
    if (line.time === null) return true;
    const until = Math.floor(line.time);
    symptoms.add({ ...found, from: until - lastedMs, until }, () =>
      findings.sourceLine('brokerSymptom', line),
    );
    return true;
  }

  const ofFetcher =
    (kind: Reported['kind'], pattern: RegExp): LineReader =>
    (text, at) => {
      const [, follower, leader] = matchAt(pattern, text, at) ?? [];
      if (leader === undefined) return false;
      return report({ kind, broker: Number(leader), observer: Number(follower) });
    };

  /** A fetcher that is no longer needed fails its last fetch too, so the exception decides. */
  const readFailedFetch: LineReader = (text, at) => {
    const [, follower, leader = matchAt(OLD_FETCHER, text, at)?.[1]] =
      matchAt(AFTER_FETCHER, text, at) ?? [];
    if (leader === undefined) return false;
    const observer = follower === undefined ? null : Number(follower);
    const readException = (): boolean =>
      /IOException: Connection to |SocketTimeoutException/.test(line.text) &&
      report({ kind: 'failedFetch', broker: Number(leader), observer });
    if (!readException()) line.readNextLine = readException;
    return true;
  };

  return {
    'could not be established': ofFetcher('noConnection', NO_CONNECTION),
    'Error sending fetch request': readFailedFetch,
    'Error in fetch ': readFailedFetch,
    'Cancelled in-flight FETCH'(text, at) {
      const [, follower, leader, waited, timeout] = matchAt(CANCELLED, text, at) ?? [];
      const waitedMs = Number(waited);
      if (waitedMs >= Number(timeout) + OVERDUE_MS)
        return report({ kind: 'pause', ...(follower && { broker: Number(follower) }) }, waitedMs);
      if (leader === undefined) return false;
      const link = { broker: Number(leader), observer: Number(follower) };
      return waitedMs < OVERDUE_MS || report({ kind: 'noResponse', ...link }, waitedMs);
    },
    'have not heard from server'(text, at) {
      const [, ms] = matchAt(NO_ZOOKEEPER, text, at) ?? [];
      return ms !== undefined && report({ kind: 'noZooKeeper' }, Math.max(0, Number(ms) - PING_MS));
    },
    'no clean shutdown file was found': () => report({ kind: 'uncleanStart' }),
    'stopped fetcher for partitions'(text, at) {
      const [, broker] = matchAt(OFFLINE, text, at) ?? [];

      return broker !== undefined && report({ kind: 'offlineLogs', broker: Number(broker) });
    },
  };
};
