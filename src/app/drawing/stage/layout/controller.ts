/** The contents of the controller's card. MiniKafka has no controller, so the card shows its saved state instead. */
import type { ControllerView, MetadataRecord } from '#core/controller-view';
import type { BrokerId, Ms } from '#core/ids';
import type { Internal } from '#core/internals';
import type { Highlight } from '#core/subject';
import { lacksQuorum } from '#core/zone-view';
import type { FrameView } from '#core/view';
import { series } from '#i18n/words';
import t from '#texts/cards';
import stage from '#texts/stage';
import type { CardContent, Row } from './cards';
import { plainRow } from './clients';
import { describeController } from './describe';
import { seconds } from './replicas';
import { voterRows } from './zones';

/** How long the controller has not heard from a broker; null if the broker has no session. */
function silenceMs(controller: ControllerView, brokerId: BrokerId, nowMs: Ms): Ms | null {
  const broker = controller.brokers.find((each) => each.brokerId === brokerId);
  if (broker === undefined || broker.fenced || broker.sessionEndsMs === null) return null;
  return Math.max(0, controller.sessionTimeoutMs - (broker.sessionEndsMs - nowMs));
}

/** The contents of the controller's card. A `compact` card drops its last rows first, so it lists the voters after the sessions. */
export function controllerContent(
  view: FrameView,
  {
    internals,
    added,
    showsEpoch,
    compact,
    isNarrow = false,
  }: {
    internals: readonly Internal[];
    added: readonly Highlight[];
    showsEpoch: boolean;
    compact: boolean;
    isNarrow?: boolean;
  },
): CardContent {
  const { controller, partition } = view;
  const producers = internals.includes('producerState') ? producerRows(view) : [];
  if (controller === null) return savedState(view, producers);
  const { leader, eligibleLeaderReplicas: eligible } = partition;
  const { none, off } = stage();
  const showsChanges = added.includes('metadata') && !internals.includes('metadataLog');
  const state = [
    plainRow('leader', t().leader, leader ?? none, {
      tone: leader === null ? 'bad' : 'ink',
      tooltip: t().leaderTooltip,
    }),
    plainRow('leader-epoch', isNarrow ? t().epoch : t().leaderEpoch, partition.leaderEpoch, {
      tooltip: t().leaderEpochTooltip,
    }),
    plainRow('isr', 'ISR', series(partition.isr) || none, { tooltip: t().isrTooltip }),
  ];
  const latest = showsChanges ? latestChange(controller, view.nowMs) : null;
  const rows = state
    .filter(({ key }) => key !== 'leader-epoch' || showsEpoch)
    .map(withShape)
    .map((row): Row => (row.key === latest?.key ? { ...row, isNew: true } : row));
  if (partition.recovering === true && internals.length > 0)
    rows.push(plainRow('recovering', t().leaderState, t().recovering, { tone: 'warn' }));
  if (internals.includes('partitionEpoch'))
    rows.push(
      plainRow('partition-epoch', t().partitionEpoch, partition.partitionEpoch ?? 0, {
        tooltip: t().partitionEpochTooltip,
      }),
    );
  if (internals.includes('eligibleLeaderReplicas'))
    rows.push(
      plainRow('elr', t().eligible, eligible === null ? off : series(eligible) || none, {
        tooltip: t().eligibleTooltip,
      }),
      plainRow('last-leader', t().lastKnownLeader, partition.lastKnownLeader ?? none),
    );
  const sessions = sessionRows(view, controller, internals);
  const log = internals.includes('metadataLog') ? metadataRows(controller) : (latest?.rows ?? []);
  const voters = voterRows(view);
  // The card represents the whole controller quorum, so its text must not suggest that a standby could take over.
  const absence = controller.state === 'paused' ? t().quorumPaused : t().quorumCrashed;
  return {
    name: 'controller',
    title: t().controller,
    subtitle:
      controller.state === 'running'
        ? leader === null
          ? { text: t().partitionOffline, bold: true, tone: 'bad' }
          : null
        : {
            text: lacksQuorum(view) ? t().noQuorum : absence,
            bold: true,
            tone: controller.state === 'crashed' ? 'bad' : 'warn',
          },
    description: describeController(view),
    selection: { kind: 'controller' },
    rows: [
      ...rows,
      ...(compact ? [...sessions, ...voters] : [...voters, ...sessions]),
      ...producers,
      ...log,
    ],
    priority: [
      ...new Set([...rows, ...voters, ...log.slice(0, 3), ...sessions, ...producers, ...log]),
    ].map(({ key }) => key),
  };
}

function withShape(row: Row): Row {
  const { key, value } = row;
  if (value === undefined || value.text === stage().none || value.text.length > 16) return row;
  return {
    ...row,
    value:
      key === 'leader-epoch'
        ? { ...value, shape: 'epoch', size: 17 }
        : { ...value, shape: 'brokers' },
  };
}

function sessionRows(
  view: FrameView,
  controller: ControllerView,
  internals: readonly Internal[],
): readonly Row[] {
  const { sessionTimeoutMs } = controller;
  const showsSessions = internals.includes('sessions');
  const showsEpochs = internals.includes('brokerEpochs');
  const rows = controller.brokers.flatMap(
    ({ brokerId, brokerEpoch, fenced, shuttingDown }): Row[] => {
      const key = `session-${brokerId}`;
      const silence = silenceMs(controller, brokerId, view.nowMs);
      const name = showsEpochs
        ? t().brokerWithEpoch(brokerId, brokerEpoch)
        : stage().broker(brokerId);
      const tooltip = t().sessionTooltip(brokerId, brokerEpoch, seconds(sessionTimeoutMs));
      if (!showsSessions && !showsEpochs) return [];
      if (fenced) return [plainRow(key, name, t().isFenced, { tone: 'warn', tooltip })];
      const left = silence === null ? t().noSession : `${seconds(sessionTimeoutMs - silence)} s`;
      const value = shuttingDown ? t().shuttingDown : showsSessions ? left : t().active;
      return [plainRow(key, name, value, { tooltip })];
    },
  );
  const heading: Row = {
    key: 'sessions',
    name: { text: t().sessions, bold: true },
    tooltip: t().sessions,
  };
  if (showsSessions || showsEpochs) return [heading, ...rows];
  const fenced = controller.brokers.flatMap(({ brokerId, fenced: isFenced }) =>
    isFenced ? brokerId : [],
  );
  if (fenced.length === 0) return rows;
  const names = fenced.length === 1 ? t().broker(fenced[0] ?? 0) : series(fenced);
  return [
    plainRow('fenced', stage().fenced, names, {
      tone: 'warn',
      ...(controller.excludesFenced && { tooltip: t().fencedTooltip }),
    }),
    ...rows,
  ];
}

/** How long a record of the metadata log is highlighted. */
const NEW_RECORD_MS = 1_000;

/** The card's rows for a recent change of leader or ISR in the metadata log, and the key of the changed row; null if there is none. */
function latestChange(
  { records }: ControllerView,
  nowMs: Ms,
): { key: string; rows: readonly Row[] } | null {
  const [newest, former] = records
    .flatMap(({ offset, writtenMs, change }) =>
      change.kind === 'partition' ? { offset, writtenMs, ...change.registration } : [],
    )
    .reverse();
  if (!newest || !former || nowMs - newest.writtenMs >= NEW_RECORD_MS) return null;
  const { offset } = newest;
  const key = newest.leader === former.leader ? 'isr' : 'leader';
  const [was, is] = [former, newest].map(
    ({ leader, isr }) => (key === 'isr' ? series(isr) : `${leader ?? ''}`) || stage().none,
  );
  if (was === is) return null;
  const text = `${key === 'isr' ? 'ISR' : t().leader} ${was} → ${is}`;
  const record: Row = {
    key: `record-${offset}`,
    name: { text, tone: 'accent', bold: true },
    tooltip: t().metadataRecord(offset, text),
    selection: { kind: 'metadata', offset },
  };
  const tooltip = t().metadataLogTooltip;
  return { key, rows: [plainRow('log', t().metadataLog, undefined, { tooltip }), record] };
}

/** The card's rows for the metadata log. The newest record comes first, so that a short card drops the oldest. */
function metadataRows({ records, registration }: ControllerView): readonly Row[] {
  return [
    { key: 'log', name: { text: t().metadataLog, bold: true }, tooltip: t().metadataLogTooltip },
    ...records
      .toReversed()
      .slice(0, 8)
      .map((record): Row => {
        const { offset } = record;
        const text = metadataText(record);
        const tone = offset === registration?.offset ? 'accent' : 'ink2';
        return {
          key: `record-${offset}`,
          name: { text: `${offset}: ${text}`, tone },
          tooltip: t().metadataRecord(offset, text),
          selection: { kind: 'metadata', offset },
        };
      }),
  ];
}

function metadataText({ change }: MetadataRecord): string {
  switch (change.kind) {
    case 'partition': {
      const { leader, isr } = change.registration;
      return t().partitionRecord(leader ?? stage().none, series(isr) || stage().none);
    }
    case 'broker':
      return t()[`${change.change}Record`](change.broker);
    case 'config':
      return `${change.name}=${change.value}`;
  }
}

function producerRows({ producers, saved }: FrameView): readonly Row[] {
  return producers.slice(-3).map(({ producerId, producerEpoch, fenceEpoch, lastSequence }) => {
    const name = saved.producerNames.find((each) => each.producerId === producerId)?.name;
    const epoch = stage().epoch(Math.max(producerEpoch ?? 0, fenceEpoch));
    return {
      ...plainRow(`producer-${producerId}`, t().producerId(producerId), epoch),
      notes: [
        ...(name === undefined ? [] : [name]),
        ...(lastSequence === null || lastSequence < 0 ? [] : [t().lastSequence(lastSequence)]),
      ].map((text) => ({ text, tone: 'ink2' })),
    };
  });
}

function savedState({ saved, partition }: FrameView, producers: readonly Row[]): CardContent {
  const isSaved = saved.leader === partition.leader && saved.leaderEpoch === partition.leaderEpoch;
  const more = { tone: isSaved ? 'ink' : 'warn', tooltip: t().savedTooltip } as const;
  return {
    name: 'saved-state',
    title: t().savedState,
    subtitle: { text: t().survivesRestart, tone: 'ink2' },
    description: t().savedSummary(saved.leader, saved.leaderEpoch),
    selection: { kind: 'frame' },
    rows: [
      plainRow('leader', t().leader, t().broker(saved.leader), more),
      plainRow('leader-epoch', t().leaderEpoch, saved.leaderEpoch, more),
      ...producers,
    ],
  };
}
