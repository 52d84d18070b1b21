import type { COURSE } from '../course/order';
import type { OBJECTIVES } from '../chapter';
import { inventPlaylist } from './invent-talk';
import t from '#texts/talks';
import type { Playlist, PlaylistItem, PlaylistSlide } from '#lessons/playlist';

type Texts = ReturnType<typeof t>;
type Text = { [Key in keyof Texts]: Texts[Key] extends string ? Key : never }[keyof Texts];
type Lesson = keyof typeof SECTIONS;

interface Outline {
  readonly minutes: number;
  /** Starts the names of the texts on its title slide and its summary. */
  readonly name: 'overview' | 'isr' | 'cluster' | 'course' | 'chapter';
  readonly modelId?: string;
  /** The note on its title slide. */
  readonly welcome?: Text;
  /** The speaker note for each step, by lesson and step label, in the order of the talk. */
  readonly notes: Partial<Record<Lesson, Readonly<Record<string, Text>>>>;
}

/** Starts the names of the texts on the section slide before each lesson that a talk shows. */
const SECTIONS = {
  'leader-and-followers': 'replicas',
  'how-a-record-is-committed': 'commit',
  'acks-and-min-isr': 'acks',
  'follower-leaves-the-isr': 'shrink',
  'follower-rejoins-the-isr': 'rejoin',
  'leader-failover': 'failover',
  'deposed-leader-is-fenced': 'fencing',
  'log-truncation': 'truncation',
  'unclean-leader-election': 'unclean',
  'retries-and-idempotence': 'retries',
  'topic-across-brokers': 'topic',
  'one-crash-many-partitions': 'crash',
  'restarting-a-cluster': 'restart',
  'leader-imbalance': 'balance',
  'disk-failure': 'disk',
  'reading-from-a-follower': 'zones',
  'moving-a-replica': 'move',
  'isr-membership-conditions': 'conditions',
  'two-ways-acks-all-fails': 'errors',
  'min-insync': 'minimum',
  'fence-a-stale-leader': 'epoch',
  'restart-and-promote': 'limits',
} as const satisfies Partial<
  Record<(typeof COURSE)[number] | (typeof OBJECTIVES)[number]['id'], string>
>;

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
    name: 'overview',
    notes: {
      'how-a-record-is-committed': {
        start: 'opening',
        append: 'commitAppend',
        tracked: 'commitTracked',
        committed: 'commitCommitted',
        try: 'commitTry',
      },
      'leader-failover': {
        crash: 'failoverCrash',
        elected: 'failoverElected',
      },
    },
  },
  {
    minutes: 15,
    name: 'isr',
    notes: {
      'how-a-record-is-committed': {
        start: 'opening',
        append: 'commitAppend',
        tracked: 'commitTracked',
        committed: 'commitCommitted',
        read: 'commitRead',
      },
      'follower-leaves-the-isr': {
        start: 'shrinkStart',
        waiting: 'shrinkWaiting',
        lagging: 'shrinkRing',
        proposed: 'shrinkProposed',
        accepted: 'shrinkAccepted',
        confirmed: 'shrinkConfirmed',
        try: 'shrinkTry',
      },
      'follower-rejoins-the-isr': {
        crash: 'rejoinCrash',
        fenced: 'rejoinFenced',
        'caught up': 'rejoinCaughtUp',
        proposed: 'rejoinUnfenced',
        rejoined: 'rejoinRejoined',
      },
      'deposed-leader-is-fenced': {
        start: 'fencingStart',
        partition: 'fencingPartition',
        deposed: 'fencingDeposed',
        proposed: 'fencingProposed',
        fenced: 'fencingFenced',
        'steps down': 'fencingStepsDown',
        recovered: 'fencingRecovered',
        try: 'fencingTry',
      },
    },
  },
  {
    minutes: 30,
    name: 'cluster',
    notes: {
      'topic-across-brokers': {
        start: 'topicStart',
        key: 'topicKey',
        'other keys': 'topicOtherKeys',
        'same key': 'topicSameKey',
        ordered: 'topicOrdered',
        replicas: 'topicReplicas',
        shutdown: 'topicShutdown',
      },
      'one-crash-many-partitions': {
        start: 'crashStart',
        crash: 'crashCrash',
        unaffected: 'crashUnaffected',
        follower: 'crashFollower',
        leader: 'crashLeader',
        fenced: 'crashFenced',
        recovered: 'crashRecovered',
        offline: 'crashOffline',
      },
      'restarting-a-cluster': {
        start: 'restartStart',
        shutdown: 'restartShutdown',
        rejoined: 'restartRejoined',
        starting: 'restartStarting',
        'too fast': 'restartTooFast',
        rejected: 'restartRejected',
        recovered: 'restartRecovered',
        try: 'restartTry',
      },
      'leader-imbalance': {
        start: 'balanceStart',
        shutdown: 'balanceShutdown',
        returns: 'balanceReturns',
        imbalanced: 'balanceImbalanced',
        preferred: 'balancePreferred',
      },
      'disk-failure': {
        start: 'diskStart',
        fails: 'diskFails',
        offline: 'diskOffline',
        others: 'diskOthers',
        repaired: 'diskRepaired',
        restarted: 'diskRestarted',
        halts: 'diskHalts',
      },
      'reading-from-a-follower': {
        leader: 'zonesLeader',
        redirected: 'zonesRedirected',
        'not yet': 'zonesNotYet',
        visible: 'zonesVisible',
      },
      'moving-a-replica': {
        data: 'moveData',
        adding: 'moveAdding',
        copying: 'moveCopying',
        complete: 'moveComplete',
        'left over': 'moveLeftOver',
        verified: 'moveVerified',
        try: 'moveTry',
      },
    },
  },
  {
    minutes: 45,
    name: 'course',
    notes: {
      'leader-and-followers': {
        start: 'replicasStart',
        append: 'replicasAppend',
        copied: 'replicasCopied',
        behind: 'replicasBehind',
      },
      'how-a-record-is-committed': {
        start: 'commitStart',
        append: 'commitAppend',
        stored: 'commitStored',
        tracked: 'commitTracked',
        invisible: 'commitInvisible',
        committed: 'commitCommitted',
        read: 'commitRead',
      },
      'acks-and-min-isr': {
        start: 'acksStart',
        'acks=1': 'acksOne',
        'acks=all': 'acksAll',
        'two left': 'acksTwoLeft',
        rejected: 'acksRejected',
        try: 'acksTry',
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
        try: 'shrinkTry',
      },
      'follower-rejoins-the-isr': {
        start: 'rejoinStart',
        crash: 'rejoinCrash',
        fenced: 'rejoinFenced',
        missed: 'rejoinMissed',
        'caught up': 'rejoinCaughtUp',
        proposed: 'rejoinProposed',
        rejoined: 'rejoinRejoined',
      },
      'leader-failover': {
        start: 'failoverStart',
        crash: 'failoverCrash',
        unavailable: 'failoverUnavailable',
        elected: 'failoverElected',
        write: 'failoverWrite',
        try: 'failoverTry',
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

const CHAPTER: Outline = {
  minutes: 20,
  name: 'chapter',
  modelId: 'minikafka',
  welcome: 'chapterWelcome',
  notes: {
    'isr-membership-conditions': {
      start: 'conditionsStart',
      near: 'conditionsNear',
      far: 'conditionsFar',
      'on time': 'conditionsOnTime',
      late: 'conditionsLate',
      removed: 'conditionsRemoved',
      uncovered: 'conditionsUncovered',
      covering: 'conditionsCovering',
    },
    'two-ways-acks-all-fails': {
      shrink: 'errorsShrink',
      before: 'errorsBefore',
      wait: 'errorsWait',
      after: 'errorsAfter',
      twice: 'errorsTwice',
    },
    'min-insync': {
      'one copy': 'minimumOneCopy',
      'acks=1': 'minimumAcksOne',
      refused: 'minimumRejected',
    },
    'fence-a-stale-leader': {
      tail: 'epochTail',
      promote: 'epochPromote',
      late: 'epochLate',
      early: 'epochEarly',
      cut: 'epochTruncated',
    },
    'restart-and-promote': {
      answer: 'limitsAcknowledged',
      restart: 'limitsRestart',
      promote: 'limitsPromote',
      cut: 'limitsTruncated',
    },
  },
};

/** The ready-made talks in the current language. `endingOf` gives the slides after a talk's summary. */
export function readyMadeTalks(
  endingOf: (talkId: string) => readonly PlaylistSlide[],
): readonly Talk[] {
  return [
    ...OUTLINES.map((outline) => talkOf(`talk-${outline.minutes}`, outline)),
    { id: 'talk-invent', minutes: 25, playlist: inventPlaylist() },
    talkOf('talk-minikafka', CHAPTER),
  ].map(({ id, minutes, playlist: { title, items } }) => ({
    id,
    minutes,
    playlist: { title, items: [...items, ...endingOf(id)] },
  }));
}

/** A ready-made talk without the tools' slides; undefined if there is none with this id. */
export function readyMadeTalk(id: string): Talk | undefined {
  return readyMadeTalks(() => []).find((talk) => talk.id === id);
}

function talkOf(
  id: string,
  { minutes, name, notes, modelId = 'kafka', welcome = 'welcome' }: Outline,
): Talk {
  const title = t()[`${name}Title`];
  const items: PlaylistItem[] = [
    { slide: 'title', heading: title, text: t()[`${name}Subtitle`], note: t()[welcome] },
    ...Object.entries(notes).flatMap(([scenarioId, steps]) => [
      sectionSlide(scenarioId as Lesson),
      ...Object.entries(steps).map(([label, note]) => ({
        modelId,
        scenarioId,
        beat: label,
        note: t()[note],
      })),
    ]),
    {
      slide: 'summary',
      heading: t().summaryHeading,
      text: t()[`${name}Summary`],
      note: t()[`${name}Closing`],
    },
  ];
  return { id, minutes, playlist: { title, items } };
}

function sectionSlide(lesson: Lesson): PlaylistSlide {
  const name = SECTIONS[lesson];
  return {
    slide: 'section',
    heading: t()[`${name}Section`],
    text: t()[`${name}Question`],
    note: t().newCluster,
  };
}
