/** The questions that an audience can ask, and the commands that each stands for. */
import type { Command } from '../core/command';
import type { NodeId } from '../core/ids';
import { CLUSTER_TIME_MAX_MS } from '../core/limits';
import { brokerOf, type BrokerView, type ClusterView } from '../core/view';

export const WHAT_IF_FAULTS = [
  'crash',
  'shutdown',
  'pause',
  'isolation',
  'leaderLink',
  'zone',
  'slowDisk',
  'fullDisk',
  'failedDisk',
  'emptyDisk',
  'promotion',
  'removal',
  'recovery',
] as const;

type WhatIfFault = (typeof WHAT_IF_FAULTS)[number];

export interface WhatIf {
  readonly fault: WhatIfFault;
  /** Without a network, processes stop only all together. */
  readonly target: NodeId | 'cluster';
}

type View = ClusterView<unknown>;
/** A fault has no commands where it would change nothing, and is absent where the model lacks it. */
type Offers = Partial<Record<WhatIfFault, readonly Command[]>>;

export function targetsIn({ brokers, capabilities }: View): readonly WhatIf['target'][] {
  return [
    ...brokers.map(({ brokerId }) => brokerId),
    capabilities.network ? 'controller' : 'cluster',
  ];
}

/** Of several partitions, `view` can show any one, so nothing that depends on the partition is offered then. */
export function faultsFor(
  target: WhatIf['target'],
  view: View,
  hasSeveralPartitions: boolean,
): Offers {
  if (!targetsIn(view).includes(target)) return {};
  if (target === 'cluster')
    return {
      crash: [{ type: 'restartCluster', how: 'crash' }],
      shutdown: [{ type: 'restartCluster', how: 'clean' }],
    };
  const found = target === 'controller' ? undefined : brokerOf(view, target);
  if (found === undefined) return processFaults(target, view.controller?.state, view);
  const { brokerId: broker, state, logDirs = [] } = found;
  const { leader, isr } = view.partition;
  if (!view.capabilities.network)
    return {
      promotion: when(broker !== leader, { type: 'promote', broker }),
      removal: when(broker !== leader && isr.includes(broker), { type: 'removeFromIsr', broker }),
      recovery: when(!isr.includes(broker), { type: 'rejoin', broker }),
    };

  const { crash, recovery, ...others } = processFaults(broker, state, view);
  const isRunning = state === 'running';
  const dir = hasSeveralPartitions ? logDirs.length - 1 : (found.logDir ?? 0);
  const disk = { broker, ...(dir > 0 && { dir }) };
  const hasDisk =
    isRunning && logDirs.every(({ fault, isOffline }) => fault === null && !isOffline);
  // The leader may take one and a half times the limit to remove a follower.
  const delayMs = Math.min(CLUSTER_TIME_MAX_MS, 2 * view.settings.replicaLagTimeMaxMs);
  const zone = view.zones?.find(({ brokers }) => brokers.includes(broker))?.name;
  const repairs = logDirs.flatMap((each, at) =>
    when(each.fault !== null || each.delayMs > 0, {
      type: 'repairLogDir',
      broker,
      ...(at > 0 && { dir: at }),
    }),
  );
  const peer = leader ?? broker;
  return {
    ...others,
    crash,
    shutdown: when(isRunning, { type: 'shutdown', broker }),
    ...(!hasSeveralPartitions && {
      leaderLink: when(isRunning && peer !== broker, {
        type: 'disconnect',
        node: broker,
        peer,
        holds: true,
      }),
    }),
    ...(zone !== undefined && { zone: when(isRunning, { type: 'failZone', zone }) }),
    slowDisk: when(hasDisk, { type: 'slowLogDir', ...disk, delayMs }),
    fullDisk: when(hasDisk, { type: 'fillLogDir', ...disk }),
    failedDisk: when(hasDisk, { type: 'failLogDir', ...disk }),
    emptyDisk: [...crash, ...repairs, { type: 'loseLog', broker }, { type: 'start', node: broker }],
    // An offline log directory comes back only with a restart, so a running broker is offered no repair.
    recovery:
      isRunning && logDirs.some(({ isOffline }) => isOffline)
        ? recovery
        : [...repairs, ...recovery],
  };
}

function processFaults(node: NodeId, state: BrokerView['state'] | undefined, { links }: View) {
  const isUp = state === 'running' || state === 'paused';
  const hasBadLink = links.some(
    ({ from, to, byZone }) => !byZone && (from === node || to === node),
  );
  return {
    crash: when(isUp, { type: 'crash', node }),
    pause: when(state === 'running', { type: 'pause', node }),
    isolation: when(state === 'running', { type: 'disconnect', node, holds: true }),
    recovery: [
      ...when(hasBadLink, { type: 'reconnect', node }),
      ...when(state === 'paused', { type: 'resume', node }),
      ...when(!isUp, { type: 'start', node }),
    ],
  };
}

function when(applies: boolean, command: Command): readonly Command[] {
  return applies ? [command] : [];
}
