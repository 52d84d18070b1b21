// Logs for the benchmark of the reader. Each workload gives the text of its nth piece.
import { readFileSync } from 'node:fs';

const recorded = ['server.log', 'state-change.log']
  .map((name) => `../../src/tools/logs/samples/clusters/lag-shrink/broker-1/${name}`)
  .map((path) => readFileSync(new URL(path, import.meta.url), 'utf8'))
  .join('');

const START_MS = Date.UTC(2025, 2, 4);
const isoTime = (ms) => new Date(START_MS + ms).toISOString();
const prefix = (ms) => `[${isoTime(ms).replace('T', ' ').replace('.', ',').slice(0, -1)}] INFO`;

const recordedAsJson = recorded
  .split('\n')
  .map((message, index) => `${JSON.stringify({ '@timestamp': isoTime(index), message })}\n`)
  .join('');

/** A follower drops out and rejoins. */
function flap(piece, partitions) {
  const number = piece % partitions;
  const version = 2 * Math.floor(piece / partitions);
  const name = `orders.${Math.floor(number / 10)}-${number % 10}`;
  return [
    'Shrinking ISR from 1,2,3 to 1,2. Leader: (highWatermark: 9120, endOffset: 9388). Out of sync replicas: (brokerId: 3, endOffset: 9120).',
    `ISR updated to 1,2  and version updated to ${version + 1}`,
    `ISR updated to 1,2,3  and version updated to ${version + 2}`,
  ]
    .map((message, index) => {
      const time = prefix(3 * piece + index);
      return `${time} [Partition ${name} broker=1] ${message} (kafka.cluster.Partition)\n`;
    })
    .join('');
}

export const LOG_WORKLOADS = [
  { name: 'A recorded broker log, repeated', piece: () => recorded },
  { name: 'The same as JSON lines', piece: () => recordedAsJson },
  { name: 'Only ISR changes, 1 partition', piece: (index) => flap(index, 1) },
  { name: 'Only ISR changes, 100,000 partitions', piece: (index) => flap(index, 100_000) },
];
