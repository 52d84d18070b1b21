import {
  CONTINUE_LIMIT_MS,
  type Bounds,
  type FixResult,
  type Moment,
  type RowResult,
  type SearchedRow,
} from '../check/result';
import { effective, makesWritesNeedAll, type CheckSettings } from '../check/settings';
import type { SettingName } from '../check/settings-text/read-settings';
import { brokersNamed, grouped, quoted, roundedDuration } from '../i18n/words';
import type { ChosenSettings } from './check-settings';

const SETTING_NAMES: Readonly<Record<SettingName, string>> = {
  kafka: 'kafka',
  replicas: 'replicas',
  zones: 'zones',
  controllers: 'controllers',
  minIsr: 'min.insync.replicas',
  acks: 'acks',
  idempotence: 'enable.idempotence',
  unclean: 'unclean.leader.election.enable',
};

/** An unfinished search has the loss "unknown", which is neither false nor falsy. */
export function jsonOf(rows: readonly RowResult[]): string {
  return JSON.stringify({
    rows: rows.map((row) => {
      const { id } = row;
      if (row.verdict === 'not-applicable') return { id, loss: null, writes: null, runsTried: 0 };
      const loss = row.verdict === 'unfinished' ? 'unknown' : row.verdict === 'loss';
      return {
        id,
        loss,
        writes: knowsWrites(row) ? row.writes : 'unknown',
        runsTried: row.runsTried,
      };
    }),
  });
}

/** Nothing is worse than blocked, so that holds even if the search is unfinished. */
function knowsWrites({ verdict, writes }: SearchedRow): boolean {
  return verdict !== 'unfinished' || writes === 'blocked';
}

export function tableLines(chosen: ChosenSettings, rows: readonly RowResult[]): readonly string[] {
  const losses = rows.flatMap((row) =>
    row.verdict === 'loss'
      ? ['', `The shortest loss found in ${row.id}`, ...stepLines(row, chosen.settings)]
      : [],
  );
  return [
    ...settingLines(chosen),
    '',
    ...aligned([
      ['Failure', 'Acknowledged records', 'Writes', 'Runs', 'Bounds'],
      ...rows.map(cellsOf),
    ]),
    '',
    '“No loss was found” holds only within that row’s bounds, in a model of one partition with Kafka’s default timeouts.',
    `Writes continue if no send waits over ${roundedDuration(CONTINUE_LIMIT_MS)}, and pause if they resume by themselves while the failure lasts.`,
    ...losses,
  ];
}

function settingLines({ settings, sourceOf }: ChosenSettings): readonly string[] {
  const shown = effective(settings);
  const names = Object.keys(SETTING_NAMES) as SettingName[];
  return aligned(
    names.map((name) => [SETTING_NAMES[name], String(shown[name]), sourceOf?.(name) ?? '']),
  );
}

function cellsOf(row: RowResult): readonly string[] {
  if (row.verdict === 'not-applicable') {
    return [row.id, 'does not apply', '', '', `needs ${row.replicasNeeded} replicas`];
  }
  const verdicts = { loss: 'CAN BE LOST', 'no-loss': 'no loss was found', unfinished: 'NOT KNOWN' };
  const bounds =
    row.verdict === 'unfinished'
      ? `the search stopped at its limit, after ${grouped(row.states)} states`
      : boundsText(row.bounds);
  return [row.id, verdicts[row.verdict], writesText(row), grouped(row.runsTried), bounds];
}

function writesText(row: SearchedRow): string {
  if (!knowsWrites(row)) return 'not known';
  return row.writes === 'paused'
    ? `paused, up to ${roundedDuration(row.longestWaitMs)}`
    : row.writes;
}

function boundsText({ records, faults, choices, interruptions }: Bounds): string {
  const counted = (count: number, noun: string): string =>
    `${count} ${noun}${count === 1 ? '' : 's'}`;
  const parts = [counted(records, 'record'), counted(faults, 'fault')];
  if (choices > 1) parts.push(`${choices} ways to pick the brokers`);
  if (interruptions !== null)
    parts.push(`${counted(interruptions, 'action')} before the cluster settles`);
  return parts.join(', ');
}

function stepLines({ witness }: SearchedRow, settings: CheckSettings): readonly string[] {
  return witness.moments
    .filter(({ kind }) => kind !== 'isrChanged')
    .map(
      (moment) =>
        `${(moment.atMs / 1_000).toFixed(3).padStart(9)} s  ${stepText(moment, settings)}`,
    );
}

function stepText(moment: Moment, settings: CheckSettings): string {
  switch (moment.kind) {
    case 'write':
      return `The producer sends ${quoted([moment.value])}.`;
    case 'appended':
      return `Broker ${moment.broker} appends ${quoted([moment.value])}${moment.isDeposed ? ', because it still believes that it leads' : ''}.`;
    case 'cleanRestart':
      return `Broker ${moment.broker} has restarted cleanly and rejoined the ISR.${moment.newLeader === null ? '' : ` Broker ${moment.newLeader} now leads.`}`;
    case 'shutdown':
      return `Broker ${moment.broker} begins a controlled shutdown.`;
    case 'crash':
      return `Broker ${moment.broker} crashes.`;
    case 'diskLoss':
      return `Broker ${moment.broker} crashes and loses its disk.`;
    case 'isolate':
      return `Broker ${moment.broker} loses the other brokers and the controller.`;
    case 'lag':
      return `Replication to ${brokersNamed(moment.brokers)} stops.`;
    case 'zoneDown':
      return `Zone ${moment.zone} goes down.`;
    case 'powerLoss':
      return 'All brokers lose power, and the records that they have not flushed.';
    case 'restart':
      return `Broker ${moment.broker} restarts.`;
    case 'reconnect':
      return `The connections of ${brokersNamed(moment.brokers)} are restored.`;
    case 'zoneUp':
      return `Zone ${moment.zone} returns.`;
    case 'acknowledged':
      return `${quoted([moment.value])} is acknowledged.${moment.deadSender === null ? '' : ` The response was already on its way when broker ${moment.deadSender} went down.`}`;
    case 'writeFailed':
      return `The write of ${quoted([moment.value])} fails.`;
    case 'stillWaiting':
      return `${quoted([moment.value])} is still not acknowledged.`;
    case 'leaderChanged':
      if (moment.leader === null) return 'The partition has no leader.';
      if (moment.unclean && !settings.unclean)
        return `Broker ${moment.leader} is elected as the last known leader. No replica is known to have every record, so this happens even with unclean election off.`;
      return `Broker ${moment.leader} is elected${moment.unclean ? ' uncleanly' : ''}.`;
    case 'isrChanged':
      return `The ISR becomes ${brokersNamed(moment.isr)}.`;
    case 'truncated':
      return `Broker ${moment.broker} truncates ${quoted(moment.values)}.`;
    case 'settled':
      return `Everything is repaired, and the leader’s log lacks ${quoted(moment.lost)}.`;
  }
}

export function fixLine(settings: CheckSettings, fix: FixResult): string {
  if (fix.kind === 'unfinished') return 'None were found before the search reached its limit.';
  if (fix.kind === 'none')
    return `All ${fix.changesTried} changes tried still lose records. Make this failure unlikely, or keep a copy outside this cluster.`;
  const changes = Object.entries(fix.change).map(
    ([name, value]) =>
      `${SETTING_NAMES[name as SettingName]}=${String(value)}${name === 'kafka' && fix.needsElr ? ' (Eligible Leader Replicas)' : ''}`,
  );
  const blocks = fix.writes === 'blocked' ? ' Writes are then blocked until the repair.' : '';
  const cost = makesWritesNeedAll(settings, fix.change)
    ? ' Writes then stop whenever one broker is down.'
    : blocks;
  return `No loss was found with ${changes.join(' and ')}.${cost}`;
}

function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('  ')
      .trimEnd(),
  );
}
