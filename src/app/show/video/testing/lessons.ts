import * as fc from 'fast-check';
import { COURSE } from '#content/course/order';
import { caseCount, SEED } from '#testing/random-cases';

const anyLesson = fc.noBias(fc.constantFrom(...COURSE));

/** The lessons whose videos are checked: one for each kind of picture, and random ones. */
export const LESSONS = [
  ...new Set([
    // It is made to be a video.
    'replication-in-one-minute',
    // A countdown and an election.
    'leader-failover',
    // A rejected write.
    'acks-and-min-isr',
    // A comparison of epochs.
    'deposed-leader-is-fenced',
    // Records that go.
    'log-truncation',
    // A whole cluster.
    'topic-across-brokers',
    ...(await fc.sample(anyLesson, { seed: SEED, numRuns: caseCount(2) })),
  ]),
];
