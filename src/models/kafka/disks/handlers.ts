// Rules in this file, stated in docs/reference/rules.md:
// - SF-1 An I/O error takes a log directory offline (LogDirFailureChannel.maybeAddOfflineLogDir)
// - SF-7 Repairing a log directory (LogManager.readBrokerEpochFromCleanShutdownFiles)
// - SF-10 One partition fails in a fetcher (AbstractFetcherThread.markPartitionFailed)

import type { CommandHandlers, CommandOf } from '#core/command';
import { because } from '#core/why';
import { phrasesOf } from '#i18n/phrases';
import type { CommandsOf } from '../../common/command-definition';
import type { LOG_DIR_COMMANDS } from '../commands/log-dirs';
import { logDirChecks } from '../messages/log-dir-checks';
import { RULES } from '../rule-catalogue';
import { isInState, isKnown, notApplicable } from '../rules/command-guards';
import { markPartitionFailed } from '../rules/follower-fetch';
import { inheritFetches } from '../rules/inherited-fetch';
import type { Sim } from '../sim';
import { replicasOn } from '../state';
import { storageOf, updateLogDir, updateStorage } from './log-dirs';
import type { LogDir } from './state';
import type { LogDirChanged } from './events';

const reasons = phrasesOf(logDirChecks);

type LogDirCommand = CommandOf<'failLogDir' | 'fillLogDir' | 'slowLogDir' | 'repairLogDir'>;

/** What the commands for log directories and fetchers do. */
export const LOG_DIR_HANDLERS: CommandHandlers<
  Sim,
  CommandsOf<(typeof LOG_DIR_COMMANDS)[number]>
> = {
  failLogDir: breakLogDir,
  fillLogDir: breakLogDir,

  slowLogDir(sim, command) {
    if (!isHealthy(sim, command)) return;
    const { broker, dir = 0, delayMs } = command;
    updateLogDir(sim, broker, dir, { delayMs });
    const leads = replicasOn(sim.state, broker).some(
      ({ leading, disk }) => leading !== null && (disk.logDir ?? 0) === dir,
    );
    emitChange(sim, command, 'diskSlow', leads ? RULES.slowRead : RULES.slowAppend);
  },

  repairLogDir(sim, command) {
    const { type, broker, dir = 0 } = command;
    const found = logDirOf(sim, command);
    if (found === undefined) return;
    if (found.fault === null && found.delayMs === 0) {
      notApplicable(
        sim,
        type,
        (found.isOffline ? reasons.needsRestart : reasons.isHealthy)(broker),
      );
      return;
    }
    updateLogDir(sim, broker, dir, { fault: null, delayMs: 0 });
    const { dirs, slowIo } = storageOf(sim.broker(broker));
    if (dirs.every(({ delayMs }) => delayMs === 0))
      updateStorage(sim, broker, { slowIo: slowIo.map((io) => ({ ...io, dueMs: sim.nowMs })) });
    emitChange(sim, command, 'diskRepaired', RULES.logDirRepair);
  },

  failFetcherPartition(sim, command) {
    if (!isInState(sim, command, 'running')) return;
    const { type, broker } = command;
    const before = replicasOn(sim.state, broker);
    if (sim.replica(broker).fetcher?.failed !== false) {
      notApplicable(sim, type, reasons.doesNotFetch(broker));
      return;
    }
    markPartitionFailed(sim, broker, 'exception');
    inheritFetches(sim, broker, before);
  },
};

/** The directory that a command names. If there is none, this emits the rejection. */
function logDirOf(sim: Sim, { type, broker, dir = 0 }: LogDirCommand): LogDir | undefined {
  if (!isKnown(sim, type, broker)) return undefined;
  const { dirs } = storageOf(sim.broker(broker));
  const reason = dirs.length === 1 ? reasons.hasOneLogDir : reasons.hasTwoLogDirs;
  if (dirs[dir] === undefined) notApplicable(sim, type, reason(broker, dir));
  return dirs[dir];
}

function isHealthy(sim: Sim, command: LogDirCommand): boolean {
  const fault = logDirOf(sim, command)?.fault;
  if (fault) notApplicable(sim, command.type, reasons.isBroken(command.broker));
  return fault === null;
}

function breakLogDir(sim: Sim, command: CommandOf<'failLogDir' | 'fillLogDir'>): void {
  if (!isHealthy(sim, command)) return;
  const fault = command.type === 'failLogDir' ? 'failed' : 'full';
  updateLogDir(sim, command.broker, command.dir ?? 0, { fault, delayMs: 0 });
  emitChange(sim, command, fault === 'full' ? 'diskFull' : 'diskFailed', RULES.ioError);
}

function emitChange(
  sim: Sim,
  { broker, dir = 0 }: LogDirCommand,
  change: LogDirChanged['change'],
  rule: string,
): void {
  const { dirs } = storageOf(sim.broker(broker));
  const delayMs = dirs[dir]?.delayMs ?? 0;
  sim.emit(
    { type: 'LogDirChanged', broker, dir, dirs: dirs.length, change, delayMs },
    because(rule),
  );
}
