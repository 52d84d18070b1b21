import * as v from 'valibot';
import { CLUSTER_TIME_MAX_MS } from '#base/limits';
import { roundedDuration } from '#base/i18n/words';
import { brokerId, whole } from '#base/input/schemas';
import {
  defineCommand,
  defineFaultCommand,
  type FormContext,
} from '../../common/command-definition';
import { brokerInput } from '../../common/commands';
import { partitionEntries } from '../../common/target';
import t from '#texts/log-dir-commands';
import { partitionInputs } from './target-inputs';
import { unless } from '../../common/command-menu';
import { repairedBy, type FaultKind } from '#sim/core/fault';
import type { BrokerId, Ms } from '#base/ids';
import type { Command } from '#sim/core/command';
import { brokerOf, type ClusterView } from '#sim/core/view';
import menu from '#texts/action-menu';

/** Slow enough to see each write wait. With Kafka's defaults, the follower still stays in the ISR. */
const SLOW_MS = 5_000;
/** Long enough for a controlled shutdown, which takes up to two heartbeats. */
const SHUTDOWN_MS = 5_000;

export interface Disk {
  readonly broker: BrokerId;
  readonly dir?: number;
}

/** Without `dir`, a command concerns directory 0. */
const logDirEntries = { broker: brokerId, dir: v.exactOptional(whole(0, 1)) };

/** Commands for a broker's log directory, and for one partition in its fetcher. */
export const LOG_DIR_COMMANDS = [
  defineFaultCommand({
    // Fills up a log directory, so that every write to it fails. `dir` is 0 by default.
    schema: v.strictObject({ type: v.literal('fillLogDir'), ...logDirEntries }),
    name: () => t().fillLogDirName,
    describe: (command) => t().fillLogDir(logDirNamed(command)),
    form: logDirInputs,
    icon: () => 'disk',
    fault: brokenDisk,
    obstacle: diskObstacle,
    menu: {
      logDir: ({ disk, fault }) =>
        fault === null ? [{ label: menu().fillDisk, fields: disk }] : [],
    },
  }),

  defineFaultCommand({
    // Makes every write to a log directory fail.
    schema: v.strictObject({ type: v.literal('failLogDir'), ...logDirEntries }),
    name: () => t().failLogDirName,
    describe: (command) => t().failLogDir(logDirNamed(command)),
    form: logDirInputs,
    icon: () => 'disk',
    fault: brokenDisk,
    obstacle: diskObstacle,
    menu: {
      logDir: ({ disk, fault }) =>
        fault === null ? [{ label: menu().failDisk, fields: disk }] : [],
    },
  }),

  defineFaultCommand({
    // Slows down a log directory.
    schema: v.strictObject({
      type: v.literal('slowLogDir'),
      ...logDirEntries,
      /** How long each append of a follower, and each read for one, takes there. */
      delayMs: whole(1, CLUSTER_TIME_MAX_MS),
    }),
    name: () => t().slowLogDirName,
    describe: (command) => t().slowLogDir(logDirNamed(command), roundedDuration(command.delayMs)),
    form: (context) => ({
      ...logDirInputs(context),
      delayMs: { label: t().delayLabel, hint: t().delayHint, start: SLOW_MS },
    }),
    icon: () => 'disk',
    fault: (disk): FaultKind => repairedBy(diskRepair(disk)),
    obstacle: diskObstacle,
    menu: {
      logDir({ disk, fault, delayMs: currentMs }, view) {
        if (fault !== null || currentMs > 0) return [];
        return [...new Set([SLOW_MS, Math.max(SLOW_MS, stallingDelayMs(view))])].map((delayMs) => ({
          label: menu().slowDisk(roundedDuration(delayMs)),
          fields: { ...disk, delayMs },
        }));
      },
    },
  }),

  defineCommand({
    // Repairs a log directory. Replicas that went offline return when the broker restarts.
    schema: v.strictObject({ type: v.literal('repairLogDir'), ...logDirEntries }),
    name: () => t().repairLogDirName,
    describe: (command) => t().repairLogDir(logDirNamed(command)),
    form: logDirInputs,
    icon: () => 'disk',
    menu: {
      logDir: ({ disk, fault, delayMs }) =>
        fault !== null || delayMs > 0 ? [{ label: menu().repairDisk, fields: disk }] : [],
    },
  }),

  defineFaultCommand({
    // Makes a follower's fetcher drop one partition until a new leader epoch begins.
    schema: v.strictObject({
      type: v.literal('failFetcherPartition'),
      broker: brokerId,
      ...partitionEntries,
    }),
    scope: 'partition',
    name: () => t().failFetcherPartitionName,
    describe: ({ broker }) => t().failFetcherPartition(broker),
    form: (context) => ({ ...brokerInput(context), ...partitionInputs(context) }),
    icon: () => null,
    fault: ({ broker }): FaultKind => repairedBy(...restartOf(broker)),
    obstacle({ broker }, view) {
      const { state, internals } = brokerOf(view, broker) ?? {};
      const isFetching =
        state === 'running' && internals?.role === 'follower' && !internals.fetchFailed;
      return unless(isFetching, menu().needsFetcher);
    },
    menu: {
      replica: ({ brokerId: broker }) => [
        { label: menu().failFetcherPartition, fields: { broker } },
      ],
    },
  }),
] as const;

function logDirNamed({ broker, dir }: Disk): string {
  return dir === undefined ? t().logDirOf(broker) : t().numberedLogDirOf(broker, dir);
}

function logDirInputs(context: FormContext) {
  return { ...brokerInput(context), dir: { label: t().dirLabel, hint: t().dirHint } };
}

/** A disk this slow takes a follower out of the ISR, for which the leader may need one and a half times the limit. */
export function stallingDelayMs({ settings }: ClusterView<unknown>): Ms {
  return Math.min(CLUSTER_TIME_MAX_MS, 2 * settings.replicaLagTimeMaxMs);
}

function diskObstacle({ broker, dir = 0 }: Disk, view: ClusterView<unknown>): string | undefined {
  const logDir = brokerOf(view, broker)?.logDirs?.[dir];
  if (logDir?.fault) return logDir.fault === 'full' ? menu().isFull : menu().hasFailed;
  return unless(logDir?.isOffline !== true, menu().awaitsRestart);
}

/** SF-2 and SF-7: without directory 0 a broker halts, and it takes another back only when it starts. */
function brokenDisk(disk: Disk): FaultKind {
  const restart = restartOf(disk.broker);
  return repairedBy(diskRepair(disk), ...(disk.dir === 1 ? restart : restart.slice(-1)));
}

function diskRepair({ broker, dir }: Disk): Command {
  return { type: 'repairLogDir', broker, ...(dir !== undefined && { dir }) };
}

function restartOf(broker: BrokerId): readonly Command[] {
  return [
    { type: 'shutdown', broker },
    { type: 'advanceClock', ms: SHUTDOWN_MS },
    { type: 'start', node: broker },
  ];
}
