import type { COURSE } from '../../../../content/course/order';
import type { Command } from '../../../../core/command';

const produce = (acks: string, more = {}): Command => ({
  type: 'produce',
  acks,
  values: ['x'],
  ...more,
});
const act = (
  type: 'pause' | 'resume' | 'crash' | 'start' | 'disconnect' | 'reconnect',
  node: number,
): Command => (type === 'disconnect' ? { type, node, holds: true } : { type, node });
const shutDown = (broker: number): Command => ({ type: 'shutdown', broker });
const ELECT_PREFERRED: Command = { type: 'electLeader', election: 'preferred' };
const VERIFY: Command = { type: 'verifyReassignment' };
const MOVE = { type: 'reassign', replicas: [1, 3, 4] } as const satisfies Command;
const THROTTLED_MOVE: Command = { ...MOVE, throttle: 500_000 };
const DISCONNECT_3_FROM_1: Command = { type: 'disconnect', node: 3, peer: 1, holds: true };
const REPAIR_DISK: Command = { type: 'repairLogDir', broker: 3 };

interface Attempts {
  /** Solutions in which every move counts. The first follows the hint. */
  readonly right: Command[][];
  /** Solutions with a needless move. */
  readonly detours?: Command[][];
  /** Plausible attempts that do not solve the challenge. */
  readonly wrong: Command[][];
  /** First moves that change nothing for the goal, and that set the attempt back. */
  readonly neutral?: Command;
  readonly setback: Command;
}

export const ATTEMPTS: Record<(typeof COURSE)[number], Attempts> = {
  'leader-and-followers': {
    right: [
      [act('pause', 2), produce('all'), produce('all')],
      [act('crash', 2), produce('1'), produce('1')],
    ],
    wrong: [
      [produce('all'), produce('all')],
      [act('pause', 2), produce('all')],
      [act('pause', 3), produce('1'), produce('1')],
    ],
    neutral: act('pause', 3),
    setback: { type: 'disconnect', node: 1, peer: 'client', holds: true },
  },
  'how-a-record-is-committed': {
    right: [[act('pause', 2), produce('all'), act('resume', 2)]],
    wrong: [
      [produce('all'), produce('all')],
      [act('pause', 2), produce('all')],
      [act('pause', 2), produce('1'), act('resume', 2)],
    ],
    neutral: produce('all'),
    setback: { type: 'disconnect', node: 1, peer: 'client', holds: true },
  },
  'acks-and-min-isr': {
    right: [
      [act('start', 2), produce('all')],
      [act('start', 3), produce('all')],
    ],
    wrong: [
      [produce('1')],
      [act('start', 2)],
      [
        act('start', 2),
        act('crash', 2),
        { type: 'alterConfig', name: 'min.insync.replicas', value: 1 },
        produce('all'),
      ],
      [{ type: 'alterConfig', name: 'min.insync.replicas', value: 1 }, produce('all')],
    ],
    neutral: produce('1'),
    setback: act('crash', 1),
  },
  'follower-leaves-the-isr': {
    right: [[{ type: 'disconnect', node: 2, peer: 1, holds: true }, produce('all')]],
    wrong: [
      [act('crash', 2), produce('all')],
      [{ type: 'disconnect', node: 2, peer: 1, holds: true }],
    ],
    neutral: produce('all'),
    setback: act('pause', 2),
  },
  'follower-rejoins-the-isr': {
    right: [
      [act('pause', 2), act('resume', 2)],
      [act('disconnect', 2), act('reconnect', 2), produce('1'), produce('1')],
    ],
    wrong: [[act('pause', 2)], [act('crash', 2), act('start', 2)]],
    neutral: produce('all'),
    setback: act('crash', 2),
  },
  'leader-failover': {
    right: [
      [act('crash', 1), act('crash', 2)],
      [
        { type: 'shutdown', broker: 2 },
        { type: 'shutdown', broker: 1 },
      ],
    ],
    wrong: [[act('crash', 1)]],
    neutral: produce('all'),
    setback: act('crash', 3),
  },
  'deposed-leader-is-fenced': {
    right: [[act('disconnect', 2), produce('all', { broker: 2 })]],
    wrong: [
      [act('disconnect', 2), produce('1', { broker: 2 })],
      [act('crash', 2)],
      [{ type: 'shutdown', broker: 2 }],
      [{ type: 'electLeader', election: 'preferred' }],
    ],
    neutral: produce('all'),
    setback: act('crash', 2),
  },
  'log-truncation': {
    right: [
      [act('disconnect', 2), produce('1', { broker: 2 }), act('reconnect', 2)],
      [act('disconnect', 2), produce('all', { broker: 2 }), act('reconnect', 2)],
    ],
    wrong: [[produce('1'), act('disconnect', 2), act('reconnect', 2)]],
    neutral: produce('1'),
    setback: act('crash', 2),
  },
  'unclean-leader-election': {
    right: [[act('start', 3), act('crash', 1), act('crash', 2)]],
    wrong: [
      [
        act('crash', 1),
        act('crash', 2),
        act('start', 3),
        { type: 'electLeader', election: 'unclean' },
      ],
    ],
    neutral: produce('all'),
    setback: { type: 'pause', node: 'controller' },
  },
  'retries-and-idempotence': {
    right: [[act('crash', 1)], [{ type: 'shutdown', broker: 1 }]],
    wrong: [[act('crash', 2)], [act('pause', 3), act('crash', 1)]],
    setback: act('crash', 2),
  },
  'topic-across-brokers': {
    right: [
      [act('crash', 2), act('crash', 4), act('start', 4)],
      [shutDown(4), shutDown(2), act('start', 2)],
    ],
    wrong: [
      [act('crash', 2), act('start', 2)],
      [shutDown(2), shutDown(4), act('start', 2)],
      [act('crash', 2), shutDown(1)],
    ],
    neutral: act('crash', 1),
    setback: { type: 'crash', node: 'controller' },
  },
  'one-crash-many-partitions': {
    right: [[act('crash', 4)]],
    detours: [[shutDown(3), act('start', 3), shutDown(4)]],
    wrong: [[act('crash', 3)], [act('crash', 1), act('crash', 4)]],
    neutral: produce('all'),
    setback: act('crash', 3),
  },
  'restarting-a-cluster': {
    right: [[shutDown(1), act('start', 1), shutDown(2), act('start', 2)]],
    wrong: [
      [shutDown(1), act('start', 1), shutDown(2)],
      [act('crash', 1), act('start', 1), act('crash', 2), act('start', 2)],
      [shutDown(1), shutDown(2), act('start', 1), act('start', 2), shutDown(2), act('start', 2)],
    ],
    neutral: produce('all'),
    setback: act('crash', 1),
  },
  'leader-imbalance': {
    right: [[act('start', 3), ELECT_PREFERRED]],
    wrong: [[act('start', 3)], [ELECT_PREFERRED, act('start', 3)]],
    neutral: ELECT_PREFERRED,
    setback: { type: 'crash', node: 'controller' },
  },
  'disk-failure': {
    right: [[REPAIR_DISK, act('start', 3)]],
    detours: [[act('start', 3), REPAIR_DISK, act('start', 3)]],
    wrong: [[act('start', 3)], [REPAIR_DISK], [act('start', 3), REPAIR_DISK]],
    neutral: act('start', 3),
    setback: act('crash', 1),
  },
  'reading-from-a-follower': {
    right: [
      [act('disconnect', 3), act('crash', 3)],
      [{ type: 'disconnect', node: 3, peer: 'controller', holds: true }, act('crash', 3)],
      [DISCONNECT_3_FROM_1, produce('all'), shutDown(3)],
    ],
    wrong: [
      [DISCONNECT_3_FROM_1, produce('all')],
      [act('crash', 3)],
      [act('pause', 3), produce('all')],
      [
        { type: 'disconnect', node: 3, peer: 'client', holds: true },
        DISCONNECT_3_FROM_1,
        produce('all'),
      ],
    ],
    neutral: produce('all'),
    setback: act('pause', 3),
  },
  'moving-a-replica': {
    right: [
      [THROTTLED_MOVE, VERIFY],
      [{ type: 'reassign', replicas: [4, 3, 1], throttle: 1 }, VERIFY],
    ],
    detours: [[act('crash', 3), THROTTLED_MOVE, VERIFY, act('start', 3), VERIFY]],
    wrong: [
      [THROTTLED_MOVE],
      [MOVE, VERIFY],
      [{ type: 'reassign', replicas: [1, 2, 3, 4], throttle: 500_000 }, VERIFY],
      [act('crash', 3), THROTTLED_MOVE, VERIFY],
    ],
    neutral: produce('all'),
    setback: MOVE,
  },
};
