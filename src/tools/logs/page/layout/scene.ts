/** Lays out an event of a real partition as the stage's own shapes. What the lines do not prove says “unknown”. */
import { NO_LEADER, type Brokers } from '../../evidence';
import { lacksReplica, type ExplainedEvent, type Situation } from '../../explain/explanation';
import { ended, paragraph, series } from '#i18n/words';
import { phase, rightOf } from '#app/ui/layout/geometry';
import { stageLayout, type StageLayout } from '#app/drawing/layout';
import {
  listCard,
  stripCard,
  plainRow,
  EMPTY_PICTURE,
  enclosurePath,
  crownOn,
  headBox,
  headIn,
  isrRoom,
  Room,
  rulerRoom,
  widthOf,
  type Card,
  type Row,
  type Label,
  type Line,
  type Tone,
  type LaneMark,
  type Lane,
  type Picture,
} from '#app/drawing/parts';
import t from '#texts/incident-stage';
import annotations from '#texts/annotations';
import cards from '#texts/cards';
import stage from '#texts/stage';
import { offsetMarks, type OffsetMarks } from './offsets';

export interface Scene extends OffsetMarks {
  readonly still: Picture;
  readonly description: string;
}

export function incidentLayout(size: {
  width: number;
  height: number;
  brokers: Brokers;
  phone: boolean;
}): StageLayout {
  // The internal only makes the card large enough for the partition's rows.
  return stageLayout({ ...size, hasClients: false, internals: ['eligibleLeaderReplicas'] });
}

/** The least height in px at which the stage shows this many brokers in readable type. */
export function leastStageHeight(brokers: number, phone: boolean): number {
  return phone ? 130 + 80 * brokers : Math.max(260, 58 + 48 * brokers);
}

export function sceneOf(event: ExplainedEvent, layout: StageLayout): Scene {
  const offsets = offsetMarks(event, layout);
  const lanes = layout.lanes.map((lane) => laneMark(event, lane, layout));
  const card = partitionCard(event, layout);
  const labels = [
    ...(event.situation.isDeleted ? [] : isrLabels(event.situation, layout, offsets)),
    ...layout.lanes.flatMap((lane) => {
      const texts = [
        ...offsets.bars.flatMap((bar) => (bar.broker === lane.brokerId ? bar.texts : [])),
        ...[lanes[lane.index]?.elsewhere ?? []].flat(),
      ];
      const x = Math.max(layout.log.x, ...texts.map((text) => text.x + widthOf(text))) + 6;
      const beside = { ...lane.notes, x, width: rightOf(lane.box) - 6 - x };
      const room = layout.rows.notesBelow > 0 ? lane.notes : beside;
      return noteOn(lane, event, new Room(room, 'right'));
    }),
  ];
  const pending = layout.lanes.filter(
    ({ brokerId }) => event.kind === 'proposal' && event.proposed.includes(brokerId),
  );
  return {
    ...offsets,
    still: {
      ...EMPTY_PICTURE,
      watermarks: offsets.watermarks,
      lanes,
      cards: card,
      pending: pending.map(({ brokerId, box }) => ({ key: `${brokerId}`, box })),
      labels,
    },
    description: paragraph([event.headline, ...lanes.map(({ description }) => description)]),
  };
}

/** The scene while the ISR's outline slides from the event before; `progress` runs from 0 to 1. */
export function movingScene(
  scene: Scene,
  {
    from,
    to,
    progress,
    layout,
  }: { from: Situation; to: Situation; progress: number; layout: StageLayout },
): Picture {
  const slide = {
    from: from.isr ?? [],
    to: to.isr ?? [],
    change: phase(progress, { from: 0, to: 1 }),
  };
  return { ...scene.still, enclosure: enclosurePath(layout, layout.lanes, slide) };
}

function laneMark(
  { situation, offsets }: ExplainedEvent,
  lane: Lane,
  layout: StageLayout,
): LaneMark {
  const { brokerId, box } = lane;
  const { leader, leaderEpoch, isr, believed, statuses } = situation;
  const leads = leader === brokerId;
  const inIsr = isr?.includes(brokerId) === true;
  const status = statusLine(situation, brokerId);
  const epoch: Line = {
    text: leaderEpoch === null ? t().epochUnknown : stage().epoch(leaderEpoch),
    tone: 'ink2',
  };
  const isAway = statuses.has(brokerId);
  const statusLines = [status, ...(leads ? [epoch] : [])];
  const head = headIn(headBox(lane, layout), {
    brokerId,
    size: layout.head,
    statuses: statusLines,
  });
  const own = offsets.find(({ broker }) => broker === brokerId);
  const isEmpty = lacksReplica(situation, brokerId) && own === undefined;
  const ofReplica = [
    ...(leads ? [epoch.text] : []),
    isr === null ? t().membershipUnknown : inIsr ? t().inIsr : t().notInIsr,
    ...(own === undefined
      ? [t().offsetsUnknown]
      : own.endOffset === null
        ? []
        : [t().logEnd(own.endOffset)]),
  ];
  return {
    brokerId,
    box,
    role: leads && !isAway ? 'leader' : 'follower',
    inIsr,
    down: isAway,
    unflushed: null,
    head,
    crown: leads
      ? { name: believed || isAway ? 'hollow-crown' : 'crown', ...crownOn(head.badge) }
      : null,
    epoch: [],
    edges: [],
    cells: [],
    slot: null,
    elsewhere:
      own === undefined && !isEmpty
        ? { text: t().offsetsUnknown, tone: 'ink2', x: layout.log.x + 4, y: lane.middleY }
        : null,
    details: [],
    description: ended(
      series([stage().broker(brokerId), status.text, ...(isEmpty ? [] : ofReplica)]),
    ),
  };
}

function statusLine(situation: Situation, broker: number): Line {
  const { leader, isr, observers, believed, unprovenReplicas, statuses } = situation;
  const status = statuses.get(broker);
  if (status !== undefined) return { text: t()[status], tone: 'warn', bold: true };
  if (leader === broker)
    return { text: believed ? stage().deposed : stage().leader, tone: 'accent', bold: true };
  const plain = (text: string): Line => ({ text, tone: 'ink2' });
  if (lacksReplica(situation, broker)) return plain(stage().noReplica);
  if (unprovenReplicas.includes(broker)) return plain(t().roleUnknown);
  if (observers?.includes(broker) === true) return plain(t().observer);
  if (isr?.includes(broker) === false) return plain(t().outOfSync);
  if (isr === null || leader === null) return plain(t().roleUnknown);
  return plain(leader === NO_LEADER ? t().lastInIsr : stage().follower);
}

function brokerList(brokers: Brokers | null): string {
  return brokers === null ? t().unknown : series(brokers) || stage().none;
}

function partitionCard(
  { situation, stateIndex, kind }: ExplainedEvent,
  layout: StageLayout,
): readonly Card[] {
  const { leader, leaderEpoch, partitionEpoch, isr, replicas, elr } = situation;
  if (layout.controller === null || !layout.hasCards || situation.isDeleted) return [];
  const row = (
    key: string,
    name: string,
    value: string | number | null,
    tooltip = name,
    tone: Tone = 'ink',
  ): Row =>
    plainRow(key, name, value ?? t().unknown, { tooltip, tone: value === null ? 'ink2' : tone });
  const leaderText =
    leader === null ? null : leader === NO_LEADER ? stage().none : cards().broker(leader);
  const rows = [
    row(
      'leader',
      cards().leader,
      leaderText,
      cards().leaderTooltip,
      leader === NO_LEADER ? 'bad' : 'ink',
    ),
    row('leader-epoch', cards().leaderEpoch, leaderEpoch, cards().leaderEpochTooltip),
    row('isr', 'ISR', isr === null ? null : brokerList(isr), cards().isrTooltip),
    row('replicas', t().replicas, replicas === null ? null : brokerList(replicas)),
    ...(elr === null || elr.length === 0
      ? []
      : [row('elr', cards().eligible, brokerList(elr), cards().eligibleTooltip)]),
    ...(partitionEpoch === null
      ? []
      : [
          row(
            'partition-epoch',
            cards().partitionEpoch,
            partitionEpoch,
            cards().partitionEpochTooltip,
          ),
        ]),
  ];
  const content = {
    name: 'controller',
    title: t().partition,
    subtitle:
      stateIndex === null && kind !== 'gap'
        ? ({ text: t().lastSeen, tone: 'ink2' } as const)
        : null,
    description: series(rows.map(({ name, value }) => cards().field(name.text, value?.text ?? ''))),
    selection: { kind: 'frame' },
    rows,
  } as const;
  return [
    layout.stacked
      ? stripCard(content, layout.controller)
      : listCard(content, layout.controller, true),
  ];
}

function isrLabels(
  situation: Situation,
  layout: StageLayout,
  { watermarks }: OffsetMarks,
): Label[] {
  const { isr, belowMinIsr, leader } = situation;
  const first = layout.lanes.find(({ brokerId }) => isr?.includes(brokerId)) ?? layout.lanes[0];
  const flag = watermarks.find(({ brokerId }) => brokerId === first?.brokerId)?.flag;
  const tone =
    belowMinIsr === true || leader === NO_LEADER ? 'bad' : isr === null ? 'ink2' : 'accent';
  const { inSyncReplicas, isr: short, brokerCount } = annotations();
  const wordings = [
    inSyncReplicas(brokerList(isr)),
    short(brokerList(isr)),
    ...(isr !== null && isr.length > 3 ? [short(brokerCount(isr.length))] : []),
    'ISR',
  ];
  const room = isrRoom(layout, first, flag ? flag.box.x - 4 : rightOf(layout.cluster));
  const placed = room.label({ tone, wordings: wordings.map((text) => [text]) });
  const tooltip = inSyncReplicas(brokerList(isr));
  return [
    ...(placed
      ? [{ ...placed, key: 'isr', testId: 'isr-label', look: 'tag', tooltip } as const]
      : []),
    ...minIsrLabel(situation, layout),
  ];
}

function minIsrLabel({ minIsr, belowMinIsr }: Situation, layout: StageLayout): Label[] {
  const isShort = belowMinIsr === true;
  const tone = isShort ? 'bad' : 'ink2';
  const text =
    minIsr === null
      ? isShort
        ? t().belowMinIsr
        : t().minIsrUnknown
      : minIsr.certain
        ? `min.insync.replicas = ${minIsr.value}`
        : t().minIsrAssumed(minIsr.value);
  const wordings = [[isShort ? `✗ ${text}` : text]];
  const placed = rulerRoom(layout, rightOf(layout.cluster)).label({ tone, wordings }, 'left');
  if (placed === null) return [];
  const tooltip = minIsr === null ? text : annotations().minIsrTooltip(minIsr.value);
  const lines = placed.lines.map((line) => ({ ...line, bold: isShort }));
  return [{ ...placed, lines, key: 'min-isr', testId: 'min-isr', look: 'plain', tooltip }];
}

/** What this event did to a broker. */
function noteOn({ brokerId }: Lane, event: ExplainedEvent, room: Room): readonly Label[] {
  const note = noteText(brokerId, event);
  if (note === null) return [];
  const [tone, ...texts] = note;
  const placed = room.label({ tone, wordings: texts.map((text) => [text]) });
  const { headline: tooltip } = event;
  return placed
    ? [{ ...placed, key: `note ${brokerId}`, testId: 'note', look: 'note', tooltip }]
    : [];
}

function noteText(
  broker: number,
  { kind, situation, removed, added, proposed, offsets }: ExplainedEvent,
): readonly [Tone, ...string[]] | null {
  const words = annotations();
  if (situation.leader === broker) {
    if (kind === 'uncleanElection') return ['bad', t().uncleanElection];
    if (kind === 'cleanElection' || kind === 'eligibleElection' || kind === 'election')
      return ['accent', t().newLeader];
    if (kind === 'rejectedWrite') return ['bad', 'NOT_ENOUGH_REPLICAS'];
  }
  if (removed.includes(broker)) return ['warn', words.removedShort, words.removedWord];
  if (added.includes(broker)) return ['accent', words.addedShort, words.addedWord];
  if (proposed.includes(broker))
    return ['warn', kind === 'proposal' ? t().changeProposed : t().changeRejected];
  if (kind === 'truncation' && offsets[0]?.broker === broker) return ['warn', words.truncated];
  return situation.elr?.includes(broker) === true ? ['ink2', t().eligible] : null;
}
