import type { Brokers, LineForm, Observed } from '../evidence';

export type TruncationOutcome = 'attempted' | 'removed' | 'noEffect' | 'belowHighWatermark';

export const DETAIL_LISTS = [
  'elr',
  'lastKnownElr',
  'addingReplicas',
  'removingReplicas',
  'offlineReplicas',
  'observers',
] as const;

/** What only some forms print. Equal details are stored once. A list is text while reading, and `Brokers` afterwards. */
export type Details<List = Brokers> = Readonly<
  Partial<Record<(typeof DETAIL_LISTS)[number], List | undefined>>
> & {
  readonly unclean?: boolean | undefined;
  readonly previousLeader?: number | undefined;
  readonly underMinIsr?: true | undefined;
  /** A proposal in the old form, which the leader wrote to ZooKeeper at once. */
  readonly synchronous?: true;
  readonly change?: 'shrink' | 'expand';
  /** An error code or an election strategy. */
  readonly label?: string | undefined;
  readonly outcome?: TruncationOutcome;
  readonly endOffset?: number | undefined;
  readonly minIsr?: number | undefined;
  readonly isrSize?: number;
  /** Of a record that a controller replays, which can be long after the topic's deletion. */
  readonly topicId?: string | undefined;
  /** The broker that the operator wants to restart. */
  readonly broker?: number | undefined;
};

/** What a line says about a partition, with lists as printed. */
export class Report {
  writer: number | null = null;
  leader: number | null = null;
  leaderEpoch: number | null = null;
  partitionEpoch: number | null = null;
  isr: string | null = null;
  /** A report has `replicas` or `proposedIsr`, never both. */
  replicas: string | null = null;
  proposedIsr: string | null = null;
  /** A log end offset, the target of a truncation, or a record's position in the metadata log. */
  offset: number | null = null;
  highWatermark: number | null = null;
  /** From `Findings.details`. 0 is none. */
  details = 0;

  constructor(readonly form: LineForm) {}
}

/** A stored report. Equal ISRs are the same array, and so are equal lists of replicas. */
export interface Observation extends Observed {
  readonly row: number;
  readonly form: LineForm;
  readonly time: number | null;
  readonly timeInherited: boolean;
  readonly writer: number | null;
  readonly replicas: Brokers | null;
  readonly proposedIsr: Brokers | null;
  readonly offset: number | null;
  readonly highWatermark: number | null;
  readonly details: Details;
}
