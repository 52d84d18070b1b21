/** The candidate notes for each broker's row, about recent events and about lasting states. `row-notes.ts` chooses among them. */
import type { SimulationEvent } from '#core/event';
import type { BrokerId } from '#core/ids';
import { lagsOf } from '#core/timeouts';
import { brokerOf, type FrameView } from '#core/view';
import { braces, quoted, series } from '#i18n/words';
import type { FrameData } from '#worker/protocol/index';
import t from '#texts/annotations';
import cards from '#texts/cards';
import stage from '#texts/stage';
import traffic from '#texts/traffic';
import { refreshNotes, removalWordings } from './conditions';
import { faultWordings } from './faults';
import { logDirNotes } from './log-dirs';
import { note, type Note } from './note';
import { readReplicaNotes } from './read-replicas';
import {
  actingLeader,
  followersOf,
  isDown,
  pendingChanges,
  seconds,
  slowestFollowers,
} from './replicas';
import { throttleNotes } from './throttle';

/** All notes of a frame. Of two notes with the same highlight, the earlier has priority. */
export function notesOf(frame: FrameData): readonly Note[] {
  const { view, subject } = frame;
  const disks = logDirNotes(view);
  return [
    ...subject.events.toReversed().flatMap((event) => eventNotes(event, frame)),
    ...throttleNotes(frame),
    ...readReplicaNotes(frame),
    ...refreshNotes(frame),
    ...unsentProposals(view),
    ...isrNotes(view, subject.highlights.includes('alterPartition')),
    ...disks.filter(({ lasts }) => lasts === 'always'),
    ...lagNotes(view),
    ...disks.filter(({ lasts }) => lasts !== 'always'),
    ...divergenceNotes(frame),
    ...view.brokers.flatMap(({ brokerId }) => faultNote(view, brokerId)),
    ...watermarkNotes(view),
    ...logNotes(view),
    ...metadataNotes(view),
  ];
}

function isrChange(
  event: SimulationEvent,
): { before: readonly BrokerId[]; after: readonly BrokerId[] } | null {
  if (event.type === 'IsrChanged') return event;
  if (event.type === 'IsrCommitted') return { before: event.before, after: event.isr };
  if (event.type !== 'PartitionChanged' || event.before === null) return null;
  return { before: event.before.isr, after: event.after.isr };
}

function isExpired(event: SimulationEvent, view: FrameView, broker: BrokerId): boolean {
  const isFenced =
    event.type === 'PartitionChanged' && event.cause === 'fenced' && event.broker === broker;
  return isFenced && brokerOf(view, broker)?.state !== 'stopped';
}

/**
 * Whether an ISR change removed a broker for its lag. That is a leader's only reason to ask, apart from a reassignment, which also
 * removes the replica.
 */
function hasLagged(event: SimulationEvent, { partition }: FrameView, broker: BrokerId): boolean {
  const isAsked =
    (event.type === 'IsrCommitted' && event.by === 'reply') ||
    (event.type === 'PartitionChanged' && event.cause === 'alterPartition');
  return isAsked && partition.replicas.includes(broker);
}

function eventNotes(
  event: SimulationEvent,
  { view, staging, subject }: FrameData,
): readonly Note[] {
  // Only free play names an event's cause in the note, because a lesson's caption already gives it.
  const namesCause = staging.use === 'free play' && view.controller !== null;
  const notes: Note[] = [];
  const { leader, leaderEpoch, isr } = view.partition;
  const election = event.type === 'PartitionChanged' ? event.election : null;
  if ((event.type === 'LeaderElected' || election !== null) && leader !== null) {
    const isUnclean = election === 'unclean';
    const words = isUnclean ? t().electedUnclean : stage().elected;
    const tone = isUnclean ? 'warn' : 'accent';
    const kind = { testId: 'election', highlight: 'leaderEpoch', tone } as const;
    // Until the new leader learns of its election, its row still shows the old leader epoch.
    const isUnaware = !isUnclean && actingLeader(view) === undefined;
    const full = isUnaware
      ? [
          [t().electedIn(leaderEpoch), t().notToldYet],
          [stage().electedShort, t().notToldYet],
        ]
      : [[t().electedIn(leaderEpoch)]];
    const usual = [words, t().inEpoch(leaderEpoch)];
    notes.push(note(leader, kind, ...(namesCause && !isUnclean ? full : []), usual, words));
  }
  for (const { brokerId } of view.brokers) {
    const kind = { testId: 'session-expired', highlight: 'heartbeats', tone: 'warn' } as const;
    if (!isExpired(event, view, brokerId) || isr.includes(brokerId)) continue;
    const words = namesCause
      ? t().silentFor(seconds(view.controller.sessionTimeoutMs))
      : t().sessionExpired;
    notes.push(note(brokerId, kind, [words, t().soRemoved], words, t().sessionExpired));
  }
  const { before = [], after = [] } = isrChange(event) ?? {};
  const pending = pendingChanges(view);
  for (const { brokerId: id } of view.brokers) {
    const kind = { testId: 'isr-change', highlight: 'isr' } as const;
    const isPending = pending.some(({ brokerId }) => brokerId === id);
    if (before.includes(id) && !after.includes(id) && !isr.includes(id) && !isPending)
      notes.push(
        note(
          id,
          { ...kind, tone: 'warn' },
          ...removalWordings(event, view, id),
          ...(namesCause && hasLagged(event, view, id)
            ? [[t().removedShort, t().laggedOver(seconds(view.settings.replicaLagTimeMaxMs))]]
            : []),
          ...([event, ...(namesCause ? subject.events : [])].some((each) =>
            isExpired(each, view, id),
          )
            ? [[t().removedShort, cards().silent]]
            : []),
          t().removedShort,
          t().removedWord,
        ),
      );
    if (after.includes(id) && !before.includes(id) && isr.includes(id))
      notes.push(note(id, { ...kind, tone: 'accent' }, t().addedShort, t().addedWord));
  }
  if (event.type === 'BecameFollower' && event.deposed) {
    const kind = { testId: 'stepped-down', highlight: 'leaderEpoch', tone: 'accent' } as const;
    if (brokerOf(view, event.broker)?.internals?.role !== 'leader')
      notes.push(
        note(
          event.broker,
          kind,
          [t().steppedDown, t().inEpoch(event.leaderEpoch)],
          t().steppedDown,
        ),
      );
  }
  if (event.type === 'LogTruncated') {
    const kind = { testId: 'truncation', highlight: 'truncation', tone: 'bad' } as const;
    const isLost = event.cause === 'lostLog';
    const isReplaced = (brokerOf(view, event.broker)?.log.endOffset ?? 0) > event.to;
    const words = isLost
      ? [t().lostUnflushed, t().lostWord]
      : [(isReplaced ? t().truncatedFrom : t().truncatedTo)(event.to), t().truncated];
    notes.push(note(event.broker, kind, ...words));
  }
  if (event.type === 'FetchAnswered' && typeof event.diverging?.epoch === 'number') {
    const kind = { testId: 'epoch-end', highlight: 'truncation', tone: 'accent' } as const;
    const isUnderWay = view.messages.some(({ summary }) => summary.says === 'diverging');
    if (!isUnderWay)
      notes.push(
        note(
          event.leader,
          kind,
          traffic().epochEnds(event.diverging.epoch, event.diverging.endOffset),
        ),
      );
  }
  if (event.type === 'ReplicaDeleted') {
    const kind = {
      testId: 'replica-deleted',
      highlight: 'isr',
      tone: 'accent',
      lasts: 'always',
    } as const;
    notes.push(note(event.broker, kind, [t().deletedLog, t().noLongerReplica], t().deletedLog));
  }
  if (event.type === 'RecordsLost') {
    const kind = { testId: 'lost-records', highlight: 'truncation', tone: 'bad' } as const;
    for (const { brokerId, log } of view.brokers) {
      const held = event.values.filter((lost) => log.records.some(({ value }) => value === lost));
      // If the broker holds only some of the lost records, the note gives a count, because a partial list would read as complete.
      const words =
        held.length < event.count
          ? t().manyNotOnLeader(event.count)
          : t().notOnLeader(quoted(held));
      const longest =
        view.clients?.includesAcksZero === true ? words : [words, t().wasAcknowledged];
      if (held.length > 0 && brokerId !== leader)
        notes.push(note(brokerId, kind, longest, words, t().notOnLeaderShort));
    }
  }
  const duplicate = { testId: 'duplicate', highlight: 'produce' } as const;
  if (event.type === 'RecordMisplaced' && event.copies > 1 && leader !== null) {
    const copies = t().copies(quoted([event.value]), event.copies);
    notes.push(note(leader, { ...duplicate, tone: 'bad' }, [t().duplicate, copies], t().duplicate));
  }
  if (
    (event.type === 'RecordAcknowledged' || event.type === 'ProduceAcknowledged') &&
    event.duplicate
  ) {
    const words = t().retryRecognized;
    notes.push(note(event.broker, { ...duplicate, tone: 'ok' }, [words, t().notAppended], words));
  }
  if (event.type === 'PromotionRejected') {
    const kind = { testId: 'rejection-error', highlight: 'leaderEpoch', tone: 'bad' } as const;
    notes.push(
      note(event.broker, kind, [event.error, t().promotionRejected], t().promotionRejected),
    );
  }
  if (event.type === 'FetchRejected') {
    const kind = { testId: 'skipped', highlight: 'fetch', tone: 'ink2', lasts: 'always' } as const;
    notes.push(...event.notVisited.map((id) => note(id, kind, t().notFetched)));
  }
  return notes;
}

/** Notes for a leader whose AlterPartition request cannot be sent, because it is disconnected from the controller. */
function unsentProposals(view: FrameView): readonly Note[] {
  return view.brokers.flatMap(({ brokerId, internals, state }) => {
    const isCut = view.links.some(
      (link) => link.from === brokerId && link.to === 'controller' && link.state === 'cut',
    );
    const isSent = view.messages.some(
      ({ kind, from }) => kind === 'AlterPartition' && from === brokerId,
    );
    if (!internals?.proposal || state !== 'running' || !isCut || isSent) return [];
    const words = t().proposes(braces(internals.proposal.isr));
    const kind = { testId: 'unsent-proposal', highlight: 'alterPartition', tone: 'warn' } as const;
    return note(brokerId, kind, [words, t().cannotSend], words);
  });
}

/** Notes about ISR membership and reassignments. `isAnnounced` means that the picture shows the AlterPartition request or response. */
function isrNotes(view: FrameView, isAnnounced: boolean): readonly Note[] {
  const { isr, replicas, adding = [], removing = [] } = view.partition;
  const pending = {
    testId: 'isr-pending',
    highlight: 'isr',
    tone: 'warn',
    lasts: 'quiet',
  } as const;
  const moved = {
    testId: 'reassignment',
    highlight: 'operator',
    tone: 'accent',
    lasts: 'always',
  } as const;
  const outside = { testId: 'outside-isr', highlight: 'isr', tone: 'warn' } as const;
  return [
    ...pendingChanges(view).map(({ brokerId, change }) => {
      const first = t()[`${change}Short`];
      const second = change === 'removed' ? t().leaderStillWaits : t().waitingForController;
      return note(
        brokerId,
        pending,
        isAnnounced ? first : [first, second],
        first,
        t()[`${change}Word`],
      );
    }),
    ...adding.map((id) =>
      note(id, moved, [t().addingReplica, t().byReassignment], t().addingReplica, t().addingWord),
    ),
    ...removing.map((id) =>
      note(id, moved, [t().removingReplica, t().byReassignment], t().removingReplica),
    ),
    ...replicas
      .filter((id) => view.open && !isr.includes(id))
      .map((id) => note(id, outside, t().outOfIsr)),
  ];
}

function lagNotes(view: FrameView): readonly Note[] {
  const { replicaLagTimeMaxMs: limitMs, replicaLagMaxOffsets: cap } = view.settings;
  const lags = lagsOf(view);
  const leaderEnd = actingLeader(view)?.log.endOffset ?? 0;
  return followersOf(view).flatMap((follower): Note[] => {
    const { brokerId, counts, offset } = follower;
    const broker = brokerOf(view, brokerId);
    if (broker === undefined || (!counts && isDown(broker))) return [];
    const notes: Note[] = [];
    const lagMs = lags.find((each) => each.brokerId === brokerId)?.elapsedMs;
    if (lagMs !== undefined) {
      const limit = seconds(limitMs);
      // A lag that is over the limit must not be rounded down to it.
      const lag =
        lagMs > limitMs && seconds(lagMs) === limit
          ? `${Math.ceil(lagMs / 100) / 10}`
          : seconds(lagMs);
      const first = view.capabilities.network ? t().lagging(lag) : t().noFetchFor(lag);
      const kind = {
        testId: 'lag',
        highlight: 'lag',
        tone: lagMs >= limitMs ? 'bad' : 'warn',
        lasts: counts && lagMs > limitMs / 4 ? 'always' : 'quiet',
        ring: limitMs === 0 ? 1 : Math.min(1, lagMs / limitMs),
        brief: t().lagShort(lag),
        tooltip: t().lagTooltip(brokerId, limit),
      } as const;
      notes.push(
        note(
          brokerId,
          kind,
          [first, t().lagLimit(limit)],
          counts || lagMs <= limitMs ? t().lagOfLimit(lag, limit) : first,
          [t().lagShort(lag), t().limitShort(limit)],
          t().seconds(lag),
          '',
        ),
      );
    }
    const behind = leaderEnd - (offset ?? 0);
    if (cap !== null && view.open && behind > cap) {
      const kind = {
        testId: 'behind',
        highlight: 'lag',
        tone: 'ink2',
        lasts: 'quiet',
        tooltip: t().behindTooltip,
      } as const;
      notes.push(note(brokerId, kind, t().behind(behind, cap), t().behindShort(behind)));
    }
    return notes;
  });
}

function divergenceNotes({ view, divergences, produceRequests }: FrameData): readonly Note[] {
  const { leader } = view.partition;
  if (leader === null) return [];
  return view.brokers.flatMap(({ brokerId, log }): Note[] => {
    if (brokerId === leader) return [];
    const lost = produceRequests.promises.filter(
      ({ status, request, batch }) =>
        (status === 'lost' || produceRequests.astray.includes(request)) &&
        log.records.some(
          ({ offset, leaderEpoch, value }) =>
            offset === batch?.baseOffset &&
            leaderEpoch === batch.leaderEpoch &&
            value === batch.values[0],
        ),
    );
    const kind = { highlight: 'truncation', lasts: 'quiet' } as const;
    const offset = divergences.find(
      ({ brokers }) => brokers.includes(brokerId) && brokers.includes(leader),
    )?.offset;
    if (offset !== undefined)
      return [
        note(
          brokerId,
          { ...kind, testId: 'divergence', tone: 'warn' },
          t().diverges(offset),
          t().divergesShort(offset),
        ),
      ];
    if (lost.length === 0) return [];
    const words = t().notOnLeader(quoted(lost.flatMap(({ values }) => values)));
    return [
      note(
        brokerId,
        { ...kind, testId: 'lost-records', tone: 'bad' },
        [words, t().wasAcknowledged],
        words,
        t().notOnLeaderShort,
      ),
    ];
  });
}

function faultNote(view: FrameView, brokerId: BrokerId): readonly Note[] {
  const wordings = faultWordings(view, brokerId);
  const isCut = view.links.some(
    ({ from, to, state }) => state === 'cut' && [from, to].includes(brokerId),
  );
  const kind = {
    testId: 'link-label',
    highlight: 'network',
    tone: isCut ? 'bad' : 'warn',
    lasts: 'quiet',
  } as const;
  return wordings.length === 0 ? [] : [note(brokerId, kind, ...wordings)];
}

/** A note for each running broker whose metadata has the current ISR. */
function metadataNotes({ brokers, partition }: FrameView): readonly Note[] {
  return brokers.flatMap((broker) => {
    const known = broker.internals?.applied?.partition?.isr;
    if (known === undefined || isDown(broker) || series(known) !== series(partition.isr)) return [];
    const kind = { testId: 'metadata-applied', highlight: 'metadata', tone: 'accent' } as const;
    return note(
      broker.brokerId,
      kind,
      t().knowsIsr(known.length === 0 ? stage().none : braces(known)),
    );
  });
}

/** Notes that explain why the high watermark is behind the leader's log end offset. */
function watermarkNotes(view: FrameView): readonly Note[] {
  const leader = actingLeader(view);
  if (leader === undefined || leader.highWatermark >= leader.log.endOffset) return [];
  const kind = { testId: 'held-back', highlight: 'highWatermark', tone: 'warn' } as const;
  const uncommitted = { testId: 'uncommitted', highlight: 'uncommitted', tone: 'warn' } as const;
  // A new leader's high watermark can trail what its predecessor had committed.
  const isInherited = leader.log.records.some(
    ({ offset, leaderEpoch }) =>
      offset >= leader.highWatermark && leaderEpoch < view.partition.leaderEpoch,
  );
  return [
    ...slowestFollowers(view).map((id) => note(id, kind, t().holdsBack, t().holdsBackShort)),
    note(leader.brokerId, uncommitted, isInherited ? t().notReadable : t().notCommitted),
  ];
}

/** Notes about each log: where it starts and ends, how much of it is flushed, and which producer last wrote to it. */
function logNotes(view: FrameView): readonly Note[] {
  const leader = brokerOf(view, view.partition.leader);
  return view.brokers.flatMap((broker): Note[] => {
    const { brokerId, log, logStartOffset: start = 0, flushedOffset: flushed = 0 } = broker;
    const notes = [
      note(
        brokerId,
        { testId: 'log-end-offset', highlight: 'logEndOffset', tone: 'accent' },
        t().logEnd(log.endOffset),
      ),
    ];
    const unflushed = log.endOffset - flushed;
    // The number of unflushed records is not shown for a broker that is down, because nobody could know it.
    if (log.endOffset > 0 && (unflushed === 0 || !isDown(broker))) {
      const kind = {
        testId: 'flushed',
        highlight: 'disk',
        tone: unflushed > 0 ? 'warn' : 'accent',
      } as const;
      const full = [t().inMemory(unflushed), t().onDisk(flushed)];
      notes.push(
        unflushed > 0
          ? note(brokerId, kind, full, t().notFlushed)
          : note(brokerId, kind, t().allOnDisk),
      );
    }
    const stamp = log.records.findLast(({ producer }) => producer !== undefined)?.producer;
    if (stamp !== undefined && broker === leader) {
      const kind = { testId: 'sequence', highlight: 'sequenceNumbers', tone: 'accent' } as const;
      const id = t().producerId(stamp.producerId);
      notes.push(note(brokerId, kind, [id, t().lastSequence(stamp.sequence)], id));
    }
    // A follower gets this note only if its log start offset differs from the leader's.
    if (start > 0 && (broker === leader || start !== leader?.logStartOffset)) {
      const kind = {
        testId: 'log-start',
        highlight: 'operator',
        tone: 'ink2',
        lasts: 'always',
      } as const;
      notes.push(note(brokerId, kind, t().logStart(start)));
    }
    return notes;
  });
}
