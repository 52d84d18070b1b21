import { inflateSync, strFromU8 } from 'fflate';
import { groupBy } from '../../../../core/group-by';
import type { Evidence, PartitionEvidence } from '../../../../evidence/evidence';
import { overviewOf, rankPartitions } from '../../../../evidence/explain/overview';
import type { PartitionId } from '../../../../evidence/explain/partition';

/** The partitions that were read, the most eventful first. */
export interface PartitionStore {
  readonly ids: readonly PartitionId[];
  /** The partitions at these positions, in that order. Each call may give new objects. */
  at(positions: readonly number[]): PartitionEvidence[];
}

/** As objects, 200,000 partitions would take hundreds of megabytes, so the page keeps them as compressed JSON. */
export interface PackedPartitions {
  readonly ids: readonly PackedId[];
  readonly batches: readonly Uint8Array[];
}

interface PackedId extends PartitionId {
  readonly batch: number;
  readonly index: number;
}

/** A batch has a line of JSON for each partition, and is unpacked whole. */
const BATCH_BYTES = 500_000;
/** The most bytes that one UTF-16 unit takes in UTF-8. */
const BYTES_PER_UNIT = 3;

export async function packPartitions(
  partitions: Iterable<PartitionEvidence>,
): Promise<PackedPartitions> {
  const scored: { id: PackedId; score: number; hasState: boolean }[] = [];
  const batches: Uint8Array[] = [];
  const encoder = new TextEncoder();
  // One buffer serves all batches, because browsers are slow to free large ones.
  let buffer = new Uint8Array(BATCH_BYTES);
  let [length, index] = [0, 0];
  const endBatch = async (): Promise<void> => {
    batches.push(await deflated(buffer.subarray(0, length)));
    [length, index] = [0, 0];
  };
  for (const evidence of partitions) {
    const line = `${JSON.stringify(evidence)}\n`;
    const room = BYTES_PER_UNIT * line.length;
    if (length > 0 && length + room > BATCH_BYTES) await endBatch();
    if (room > buffer.length) buffer = new Uint8Array(room);
    length += encoder.encodeInto(line, buffer.subarray(length)).written;
    const { topic, partition, states } = evidence;
    const id = { topic, partition, batch: batches.length, index: index++ };
    scored.push({ id, score: overviewOf(evidence).score, hasState: states.length > 0 });
  }
  await endBatch();
  // The same order as that of `rankPartitions`.
  scored.sort(
    (one, other) => other.score - one.score || Number(other.hasState) - Number(one.hasState),
  );
  return { ids: scored.map(({ id }) => id), batches };
}

async function deflated(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const stream = new CompressionStream('deflate-raw');
  const writer = stream.writable.getWriter();
  const [packed] = await Promise.all([
    new Response(stream.readable).arrayBuffer(),
    writer.write(bytes),
    writer.close(),
  ]);
  return new Uint8Array(packed);
}

export function packedStore({ ids, batches }: PackedPartitions): PartitionStore {
  return {
    ids,
    at(positions) {
      const wanted = positions.flatMap((position) => ids[position] ?? []);
      const found = new Map<PackedId, PartitionEvidence>();
      for (const [batch, members] of groupBy(wanted, (id) => id.batch)) {
        const lines = strFromU8(inflateSync(batches[batch] ?? new Uint8Array())).split('\n');
        for (const id of members)
          found.set(id, JSON.parse(lines[id.index] ?? '') as PartitionEvidence);
      }
      return wanted.flatMap((id) => found.get(id) ?? []);
    },
  };
}

/** For a shared incident, whose size is limited. */
export function plainStore(evidence: Evidence): PartitionStore {
  const ids = rankPartitions(evidence).map(({ partition }) => partition);
  return { ids, at: (positions) => positions.flatMap((position) => ids[position] ?? []) };
}
