import type { COURSE } from '../course/order';
import { talks as t } from './messages/talks';
import type { Playlist } from '../../lessons/playlist';

type Text = keyof ReturnType<typeof t>;

interface Outline {
  readonly minutes: number;
  readonly title: Text;
  /** The speaker note for each step, by lesson and step label, in the order of the talk. */
  readonly notes: Partial<Record<(typeof COURSE)[number], Readonly<Record<string, Text>>>>;
}

/** A playlist that comes with the application. */
export interface Talk {
  /** Names it in URLs, as in `#/playlists/talk-15`. */
  readonly id: string;
  /** The time slot that it is written for. */
  readonly minutes: number;
  readonly playlist: Playlist;
}

const OUTLINES: readonly Outline[] = [
  {
    minutes: 5,
    title: 'overviewTitle',
    notes: {
      'how-a-record-is-committed': {
        start: 'opening',
        append: 'commitAppend',
        tracked: 'commitTracked',
        invisible: 'commitInvisible',
        committed: 'commitCommitted',
      },
      'leader-failover': {
        crash: 'failoverCrash',
        elected: 'failoverElected',
        write: 'overviewClosing',
      },
    },
  },
  {
    minutes: 15,
    title: 'isrTitle',
    notes: {
      'how-a-record-is-committed': {
        start: 'opening',
        append: 'commitAppend',
        tracked: 'commitTracked',
        committed: 'commitCommitted',
      },
      'follower-leaves-the-isr': {
        start: 'shrinkStart',
        waiting: 'shrinkWaiting',
        lagging: 'shrinkLagging',
        proposed: 'shrinkProposed',
        accepted: 'shrinkAccepted',
        confirmed: 'shrinkConfirmed',
        propagated: 'shrinkPropagated',
        metrics: 'shrinkMetrics',
      },
      'follower-rejoins-the-isr': {
        fenced: 'rejoinFenced',
        'caught up': 'rejoinCaughtUp',
        proposed: 'rejoinProposed',
        rejoined: 'rejoinRejoined',
      },
      'deposed-leader-is-fenced': {
        start: 'fencingStart',
        partition: 'fencingPartition',
        deposed: 'fencingDeposed',
        proposed: 'fencingProposed',
        fenced: 'fencingFenced',
        'steps down': 'fencingStepsDown',
        'stale fetch': 'fencingStaleFetch',
        recovered: 'isrClosing',
      },
    },
  },
  {
    minutes: 45,
    title: 'courseTitle',
    notes: {
      'leader-and-followers': {
        start: 'replicasStart',
        append: 'replicasAppend',
        copied: 'replicasCopied',
        rejected: 'replicasRejected',
        retried: 'replicasRetried',
        behind: 'replicasBehind',
      },
      'how-a-record-is-committed': {
        start: 'commitStart',
        append: 'commitAppend',
        stored: 'commitStored',
        tracked: 'commitTracked',
        invisible: 'commitInvisible',
        'all stored': 'commitAllStored',
        committed: 'commitCommitted',
        read: 'commitRead',
      },
      'acks-and-min-isr': {
        start: 'acksStart',
        'acks=1': 'acksOne',
        'acks=all': 'acksAll',
        'two left': 'acksTwoLeft',
        rejected: 'acksRejected',
        accepted: 'acksAccepted',
        read: 'acksRead',
      },
      'follower-leaves-the-isr': {
        start: 'shrinkStart',
        waiting: 'shrinkWaiting',
        lagging: 'shrinkLagging',
        proposed: 'shrinkProposed',
        accepted: 'shrinkAccepted',
        confirmed: 'shrinkConfirmed',
        propagated: 'shrinkPropagated',
        metrics: 'shrinkMetrics',
      },
      'follower-rejoins-the-isr': {
        start: 'rejoinStart',
        fenced: 'rejoinFenced',
        missed: 'rejoinMissed',
        'caught up': 'rejoinCaughtUp',
        proposed: 'rejoinProposed',
        rejoined: 'rejoinRejoined',
        'three copies': 'rejoinThreeCopies',
      },
      'leader-failover': {
        start: 'failoverStart',
        crash: 'failoverCrash',
        unavailable: 'failoverUnavailable',
        elected: 'failoverElected',
        write: 'failoverWrite',
        returns: 'failoverReturns',
        preferred: 'failoverPreferred',
      },
      'deposed-leader-is-fenced': {
        start: 'fencingStart',
        partition: 'fencingPartition',
        deposed: 'fencingDeposed',
        proposed: 'fencingProposed',
        fenced: 'fencingFenced',
        'steps down': 'fencingStepsDown',
        'stale fetch': 'fencingStaleFetch',
        recovered: 'fencingRecovered',
      },
      'log-truncation': {
        isolated: 'truncationIsolated',
        elected: 'truncationElected',
        diverged: 'truncationDiverged',
        'steps down': 'truncationStepsDown',
        truncated: 'truncationTruncated',
        lost: 'truncationLost',
      },
      'unclean-leader-election': {
        'two copies': 'uncleanTwoCopies',
        outage: 'uncleanOutage',
        offline: 'uncleanOffline',
        unclean: 'uncleanElected',
        reused: 'uncleanReused',
        truncated: 'uncleanTruncated',
      },
      'retries-and-idempotence': {
        start: 'retriesStart',
        timeout: 'retriesTimeout',
        committed: 'retriesCommitted',
        duplicate: 'retriesDuplicate',
        idempotent: 'retriesIdempotent',
        again: 'retriesAgain',
        recognized: 'retriesRecognized',
        read: 'retriesRead',
      },
    },
  },
];

/** The ready-made talks in the current language, shortest first. */
export function readyMadeTalks(): readonly Talk[] {
  return OUTLINES.map(({ minutes, title, notes }) => {
    const items = Object.entries(notes).flatMap(([scenarioId, steps]) =>
      Object.entries(steps).map(([beat, note]) => ({
        modelId: 'kafka',
        scenarioId,
        beat,
        note: t()[note],
      })),
    );
    return { id: `talk-${minutes}`, minutes, playlist: { title: t()[title], items } };
  });
}
