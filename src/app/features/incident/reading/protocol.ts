import type { ClusterEvidence, PartitionEvidence } from '../../../../evidence/evidence';

/** A file with its path in the chosen folder, or pasted text with the name under which its lines are quoted. */
export type ReadInput =
  { readonly name: string; readonly file: Blob } | { readonly name: string; readonly text: string };

export interface ReadProgress {
  /** Bytes as stored, so before decompression. */
  readonly bytesRead: number;
  readonly totalBytes: number;
  /** The input that is being read. */
  readonly name: string;
}

/** The worker sends the partitions in batches, so that it never holds a second copy of them all. */
export type ReadMessage =
  | { readonly type: 'progress'; readonly progress: ReadProgress }
  | { readonly type: 'partitions'; readonly partitions: readonly PartitionEvidence[] }
  | { readonly type: 'done'; readonly cluster: ClusterEvidence }
  | { readonly type: 'failed'; readonly message: string };
