import type {
  ClusterEvidence,
  OutputOrder,
  PartitionEvidence,
} from '../../../../evidence/evidence';
import type { Call } from '../../../../rpc/call';

/** A file with its path in the chosen folder, or pasted text with the name under which its lines are quoted. */
export type ReadInput =
  | { readonly name: string; readonly file: Blob }
  | { readonly name: string; readonly text: string };

export interface ReadRequest {
  readonly inputs: readonly ReadInput[];
  readonly order: OutputOrder;
}

export interface ReadProgress {
  /** Bytes as stored, so before decompression. */
  readonly bytesRead: number;
  readonly totalBytes: number;
  /** The input that is being read. */
  readonly name: string;
}

/** The worker reports the partitions in batches, so that it never holds a second copy of them all. */
export type ReadReport = ReadProgress | { readonly partitions: readonly PartitionEvidence[] };

export interface ReadCalls {
  read: Call<ReadRequest, ClusterEvidence, ReadReport>;
}
