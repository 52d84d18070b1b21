/** The words on the picture: what the ISR is, who lags, and what has just changed. */
import type { BrokerId, Offset } from '../../../../core/ids';
import { brokerOf, effectiveMinIsrOf } from '../../../../core/view';
import { quoted, series } from '../../../../i18n/words';
import type { FrameData } from '../../../../worker/protocol';
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import { annotations as t } from '../messages/annotations';
import { stage } from '../messages/stage';
import { boundaryX, type Columns } from './columns';
import { describeIsr } from './describe';
import { enclosurePadding } from './enclosure';
import type { LabelRequest, Line, Tone } from './labels';
import { logRight, type LaneMark } from './lanes';
import { laneOf, type StageLayout } from './layout';
import { actingLeader, followersOf, lagMsOf, pendingChanges, seconds, type View } from './replicas';
import type { Pin } from './watermarks';

interface NoteContext {
  readonly frame: FrameData;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly lanes: readonly LaneMark[];
  readonly pins: readonly Pin[];
}

/** A note about a broker, before it has a place. Each wording is one or more lines. */
interface Note {
  readonly brokerId: BrokerId;
  readonly testId: string;
  readonly tone: Tone;
  readonly wordings: readonly (readonly string[])[];
  readonly tooltip?: string;
  readonly optional?: boolean;
  /** The offset above which it would rather be than after the log. */
  readonly above?: Offset;
}

function linesOf(texts: readonly string[], tone: Tone): readonly Line[] {
  return texts.map((text, index) => ({ text, tone, bold: index === 0 }));
}

/** A note goes right after the broker's log, or else into the gap above or below its lane. */
function besideLog(note: Note, { layout, columns, lanes }: NoteContext): LabelRequest[] {
  const { brokerId, testId, tone, wordings } = note;
  const lane = laneOf(layout, brokerId);
  const mark = lanes.find((each) => each.brokerId === brokerId);
  if (lane === undefined || mark === undefined) return [];
  const { box, cellY } = lane;
  const middle = cellY + columns.cellHeight / 2;
  const edge = Math.min(layout.gap / 2, 10);
  const inside = box.height >= 84 ? [middle + 30, middle - 26, bottomOf(box) - 15] : [];
  const rows = [middle, ...inside, box.y - edge, bottomOf(box) + edge];
  return [
    {
      key: `${testId} ${brokerId}`,
      testId,
      tone,
      look: 'note',
      tooltip: note.tooltip ?? series(wordings[0] ?? []),
      wordings: wordings.map((texts) => linesOf(texts, tone)),
      x: note.above === undefined ? logRight(mark, columns) + 16 : boundaryX(columns, note.above),
      rows: note.above === undefined ? rows : [cellY - 14, ...rows],
      within: { min: box.x + 4, max: rightOf(box) - 4 },
      optional: note.optional === true,
    },
  ];
}

/** The enclosure's label, on its top edge. */
export function isrLabel({ frame: { view }, layout }: NoteContext): LabelRequest {
  const { isr } = view.partition;
  const first = layout.lanes.find(({ brokerId }) => isr.includes(brokerId)) ?? layout.lanes[0];
  const members = view.open ? series(isr) || stage().none : t().notSaved;
  const counted = isr.length > 3 ? [t().isr(t().brokerCount(isr.length))] : [];
  const isShort = view.open && isr.length < effectiveMinIsrOf(view);
  const tone = isShort ? 'bad' : 'accent';
  const y = (first?.box.y ?? 0) - Math.max(9, enclosurePadding(layout));
  return {
    key: 'isr',
    testId: 'isr-label',
    tone,
    look: 'tag',
    tooltip: describeIsr(view),
    wordings: [t().inSyncReplicas(members), t().isr(members), ...counted].map((text) =>
      linesOf([text], tone),
    ),
    x: layout.cluster.x - (layout.head === 'badge' ? 2 : 6),
    rows: [y],
    within: { min: layout.cluster.x - 12, max: rightOf(layout.cluster) },
  };
}

/** min.insync.replicas, in the row of the offsets. */
export function minIsrLabel({ frame: { view }, layout }: NoteContext): LabelRequest {
  const minimum = effectiveMinIsrOf(view);
  const isShort = view.open && view.partition.isr.length < minimum;
  const tone = isShort ? 'bad' : 'ink2';
  const texts = [`min.insync.replicas = ${minimum}`, t().minIsr(minimum)];
  return {
    key: 'min-isr',
    testId: 'min-isr',
    tone,
    look: 'plain',
    tooltip: t().minIsrTooltip(minimum),
    wordings: texts.map((text) => [{ text: isShort ? `✗ ${text}` : text, tone, bold: isShort }]),
    x: layout.log.x - 56,
    align: 1,
    rows: [layout.rulerY],
    within: { min: 2, max: layout.log.x + 10 },
  };
}

/** A lag note's lines and ring for a lag of `lagMs`. */
function lagWords(view: View, lagMs: number): { wordings: string[][]; ring: number } {
  const { replicaLagTimeMaxMs: limitMs } = view.settings;
  const [lag, limit] = [seconds(lagMs), seconds(limitMs)];
  const first = view.capabilities.network ? t().lagging(lag) : t().noFetchFor(lag);
  return {
    wordings: [[first, t().lagLimit(limit)], [t().lagOfLimit(lag, limit)], [t().seconds(lag)]],
    ring: limitMs === 0 ? 1 : Math.min(1, lagMs / limitMs),
  };
}

/** The rings of the followers that lag. */
export function lagLabels(context: NoteContext): readonly LabelRequest[] {
  const { view } = context.frame;
  return followersOf(view).flatMap((follower) => {
    const lagMs = lagMsOf(view, follower, view.nowMs);
    if (lagMs === null) return [];
    const { brokerId, counts } = follower;
    if (!counts && context.lanes.some((lane) => lane.brokerId === brokerId && lane.down)) return [];
    const { wordings, ring } = lagWords(view, lagMs);
    const tooltip = t().lagTooltip(brokerId, seconds(view.settings.replicaLagTimeMaxMs));
    const note: Note = {
      brokerId,
      testId: 'lag',
      tone: counts ? 'warn' : 'ink2',
      optional: !counts,
      wordings,
      tooltip,
    };
    return besideLog(note, context).map((request) => ({ ...request, ring }));
  });
}

function isrChange({
  event,
}: FrameData): { before: readonly BrokerId[]; after: readonly BrokerId[] } | null {
  if (event.type === 'IsrChanged') return event;
  if (event.type === 'IsrCommitted') return { before: event.before, after: event.isr };
  if (event.type !== 'PartitionChanged' || event.before === null) return null;
  return { before: event.before.isr, after: event.after.isr };
}

/** What the frame's event has changed about a broker. */
function changeNotes(frame: FrameData): readonly Note[] {
  const { event, view } = frame;
  const notes: Note[] = [];
  const add = (brokerId: BrokerId, testId: string, tone: Tone, ...wordings: string[][]): void => {
    notes.push({ brokerId, testId, tone, wordings });
  };
  const { before = [], after = [] } = isrChange(frame) ?? {};
  for (const { brokerId: id } of view.brokers) {
    const isMember = view.partition.isr.includes(id);
    if (before.includes(id) && !after.includes(id) && !isMember)
      add(id, 'isr-change', 'warn', [t().removed(id)], [t().removedShort], [t().removedWord]);
    if (after.includes(id) && !before.includes(id) && isMember)
      add(id, 'isr-change', 'ok', [t().added(id)], [t().addedShort], [t().addedWord]);
  }
  const { leader, leaderEpoch } = view.partition;
  const isElection =
    event.type === 'LeaderElected' ||
    (event.type === 'PartitionChanged' && event.election !== null);
  if (isElection && leader !== null) {
    const isUnclean = event.type === 'PartitionChanged' && event.election === 'unclean';
    const words = isUnclean ? t().electedUnclean(leaderEpoch) : t().elected(leaderEpoch);
    add(leader, 'election', isUnclean ? 'warn' : 'accent', [words], [stage().elected]);
  }
  if (event.type === 'LogTruncated') {
    const what = t().truncatedRecords(quoted(event.removed.map(({ value }) => value)));
    const words = event.cause === 'lostLog' ? t().lostFromDisk : t().truncatedTo(event.to);
    const common = { brokerId: event.broker, tone: 'bad' } as const;
    notes.push(
      { ...common, testId: 'truncation', wordings: [[words], [t().truncated]], above: event.to },
      {
        ...common,
        testId: 'truncation-cause',
        wordings: event.cause === 'divergence' ? [[what, t().notInLeaderLog], [what]] : [[what]],
        optional: true,
      },
    );
  }
  if (event.type === 'FollowerFetched') {
    const count = event.batches.reduce((sum, { values }) => sum + values.length, 0);
    const wordings = [[t().fetched(count, event.leader)], [t().fetchedShort(count)]];
    notes.push({
      brokerId: event.broker,
      testId: 'fetched',
      tone: 'ink2',
      wordings,
      optional: true,
    });
  }
  if (event.type === 'PromotionRejected')
    add(
      event.broker,
      'rejection-error',
      'bad',
      [event.error, t().promotionRejected],
      [event.error],
    );
  if (event.type === 'FetchRejected')
    for (const id of event.notVisited) add(id, 'skipped', 'ink2', [t().notFetched]);
  return notes;
}

/** What is the case for a while: pending ISR changes, reassignments, log starts, diverging logs, lost records. */
function stateNotes(frame: FrameData, changed: readonly Note[]): readonly Note[] {
  const { view, divergences, produceRequests } = frame;
  const notes: Note[] = [];
  for (const { brokerId, change } of pendingChanges(view)) {
    if (changed.some((note) => note.brokerId === brokerId && note.testId === 'isr-change'))
      continue;
    const first = t()[change](brokerId);
    const second = change === 'removed' ? t().leaderStillWaits : t().waitingForController;
    const wordings = [[first, second], [series([first, second])], [first], [t()[`${change}Word`]]];
    notes.push({ brokerId, testId: 'isr-pending', tone: 'warn', wordings });
  }
  for (const change of ['adding', 'removing'] as const) {
    const words = t()[`${change}Replica`];
    const wordings = [[words, t().byReassignment], [words], [t()[`${change}Word`]]];
    for (const brokerId of view.partition[change] ?? [])
      notes.push({ brokerId, testId: 'reassignment', tone: 'accent', wordings, optional: true });
  }
  const leader = brokerOf(view, view.partition.leader);
  for (const { brokerId, logStartOffset: above = 0 } of view.brokers) {
    // Followers that agree with the leader need no words of their own.
    if (above === 0 || (brokerId !== leader?.brokerId && above === leader?.logStartOffset))
      continue;
    const wordings = [[t().logStart(above)]];
    notes.push({ brokerId, testId: 'log-start', tone: 'ink2', wordings, above, optional: true });
  }
  for (const { brokerId, log } of view.brokers) {
    if (leader === undefined || brokerId === leader.brokerId) continue;
    const lost = produceRequests.promises
      .filter(
        ({ status, request }) => status === 'lost' || produceRequests.astray.includes(request),
      )
      .filter(({ batch }) =>
        log.records.some(
          ({ offset, leaderEpoch, value }) =>
            offset === batch?.baseOffset &&
            leaderEpoch === batch.leaderEpoch &&
            value === batch.values[0],
        ),
      );
    const offset = divergences.find(
      ({ brokers }) => brokers.includes(brokerId) && brokers.includes(leader.brokerId),
    )?.offset;
    if (lost.length > 0) {
      const values = quoted(lost.flatMap((each) => each.values));
      const wordings = [[t().notOnLeader(values), t().wasAcknowledged], [t().notOnLeader(values)]];
      notes.push({ brokerId, testId: 'lost-records', tone: 'bad', wordings, optional: true });
    } else if (offset !== undefined) {
      const wordings = [[t().diverges(offset)], [t().divergesShort(offset)]];
      notes.push({ brokerId, testId: 'divergence', tone: 'warn', wordings, optional: true });
    }
    const cap = view.settings.replicaLagMaxOffsets;
    const behind = leader.log.endOffset - log.endOffset;
    if (cap !== null && view.open && behind > cap) {
      const wordings = [[t().behind(behind, cap)], [t().behindShort(behind)]];
      const tooltip = t().behindTooltip;
      notes.push({ brokerId, testId: 'behind', tone: 'ink2', wordings, tooltip, optional: true });
    }
  }
  return notes;
}

/** Notes under the leader's log, about its high watermark. */
function watermarkNotes(context: NoteContext): readonly LabelRequest[] {
  const { frame, pins, columns, layout } = context;
  const { event, view } = frame;
  const leader = actingLeader(view);
  if (leader === undefined) return [];
  const isAnswered = (follower: BrokerId): boolean =>
    view.messages.some(
      ({ kind, from, to, dueMs }) =>
        kind.startsWith('Fetch') &&
        [from, to].includes(follower) &&
        dueMs !== null &&
        dueMs >= view.nowMs &&
        dueMs < view.nowMs + 100,
    );
  const slow = pins.filter(({ state, follower }) => state === 'slowest' && !isAnswered(follower));
  const ids = series(slow.map(({ follower }) => follower));
  const isBlocked =
    view.partition.isr.length < effectiveMinIsrOf(view) &&
    leader.highWatermark < leader.log.endOffset &&
    !pins.some(({ state, offset }) => state !== 'outside' && offset <= leader.highWatermark);
  const note = (testId: string, tone: Tone, ...texts: string[]): readonly LabelRequest[] => {
    const wordings = texts.map((text) => [text]);
    const [request] = besideLog(
      { brokerId: leader.brokerId, testId, tone, wordings, optional: true },
      context,
    );
    const lane = laneOf(layout, leader.brokerId);
    if (request === undefined || lane === undefined) return [];
    const y = lane.cellY + columns.cellHeight + (layout.pinRadius > 10 ? 22 : 13);
    const x = boundaryX(columns, leader.highWatermark) + 20;
    return [{ ...request, x, rows: [y, ...request.rows] }];
  };
  if (
    event.type === 'HighWatermarkAdvanced' &&
    (event.broker ?? leader.brokerId) === leader.brokerId
  )
    return note(
      'watermark-change',
      'accent',
      t().advanced(event.from, event.to),
      `${event.from} → ${event.to}`,
    );
  if (slow.length > 0 && !event.type.startsWith('Follower'))
    return note('held-back', 'warn', t().holdsBack(ids, slow.length), t().waitsFor(ids));
  return isBlocked && view.capabilities.controller
    ? note('held-back', 'warn', t().tooFewReplicas, t().tooFewReplicasShort)
    : [];
}

/** The notes of a frame: first those about its event, which get the best places, then the others. */
export function noteLabels(context: NoteContext): { event: LabelRequest[]; state: LabelRequest[] } {
  const changed = changeNotes(context.frame);
  return {
    event: changed.flatMap((note) => besideLog(note, context)),
    state: [
      ...stateNotes(context.frame, changed).flatMap((note) => besideLog(note, context)),
      ...watermarkNotes(context),
    ],
  };
}
