/** The ids of the lessons on how one partition is replicated, in order. */
const PART_ONE = [
  'leader-and-followers',
  'how-a-record-is-committed',
  'acks-and-min-isr',
  'follower-leaves-the-isr',
  'follower-rejoins-the-isr',
  'leader-failover',
  'deposed-leader-is-fenced',
  'log-truncation',
  'unclean-leader-election',
  'retries-and-idempotence',
] as const;

/** Those on running a cluster. */
export const PART_TWO = [
  'topic-across-brokers',
  'one-crash-many-partitions',
  'restarting-a-cluster',
  'leader-imbalance',
  'disk-failure',
  'reading-from-a-follower',
  'moving-a-replica',
] as const;

/** Every lesson. Its number is its position here, from 1. */
export const COURSE = [...PART_ONE, ...PART_TWO] as const;

export interface CoursePart {
  readonly number: 1 | 2;
  readonly subject: 'partition' | 'cluster';
  readonly lessons: readonly string[];
  /** The hash of the page that ends it. */
  readonly recap: string;
}

export const COURSE_PARTS = [
  { number: 1, subject: 'partition', lessons: PART_ONE, recap: '#/recap' },
  { number: 2, subject: 'cluster', lessons: PART_TWO, recap: '#/recap/2' },
] as const satisfies readonly CoursePart[];

/** The part that has a lesson. A user's own lesson is in none. */
export function partOf(id: string | null | undefined): CoursePart | undefined {
  return COURSE_PARTS.find(({ lessons }) => lessons.some((lesson) => lesson === id));
}

export function lessonNumberOf(id: string): number {
  return COURSE.findIndex((lesson) => lesson === id) + 1;
}
