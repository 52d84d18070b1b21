/** What the course knows about its challenges beyond the lesson format, which therefore stays as it was released. */
import type { Command } from '../../core/command';
import { challengeGuides as t } from './messages/challenge-guides';
import type { COURSE } from './order';

/** The guide to one milestone of a goal. */
interface PartGuide {
  /** Its line in the checklist. A goal with one part has none. */
  readonly label?: string;
  readonly nudge: string;
  /** One shortest way to reach it from the part before. Other ways are judged by how many of these they save. */
  readonly moves: readonly Command[];
}

export const WRITE = { type: 'produce', acks: 'all', values: ['x'] } as const satisfies Command;
const crash = (node: number): Command => ({ type: 'crash', node });
const start = (node: number): Command => ({ type: 'start', node });
const pause = (node: number): Command => ({ type: 'pause', node });
const resume = (node: number): Command => ({ type: 'resume', node });
const isolate = (node: number): Command => ({ type: 'disconnect', node, holds: true });
const shutDown = (broker: number): Command => ({ type: 'shutdown', broker });

/** The guides to a lesson's goal, in its order and in the chosen language. None for a user's lesson. */
export function guidesOf(scenarioId: string): readonly PartGuide[] {
  const guides: Record<(typeof COURSE)[number], readonly PartGuide[]> = {
    'leader-and-followers': [{ nudge: t().fallBehindNudge, moves: [pause(2), WRITE, WRITE] }],
    'how-a-record-is-committed': [
      { label: t().writeWaitsLabel, nudge: t().writeWaitsNudge, moves: [pause(2), WRITE] },
      { label: t().commitLabel, nudge: t().commitNudge, moves: [resume(2)] },
    ],
    'acks-and-min-isr': [
      { label: t().twoCopiesLabel, nudge: t().twoCopiesNudge, moves: [start(2)] },
      { label: t().acknowledgedLabel, nudge: t().acknowledgedNudge, moves: [WRITE] },
    ],
    'follower-leaves-the-isr': [
      {
        nudge: t().removedByLeaderNudge,
        moves: [{ type: 'disconnect', node: 2, peer: 1, holds: true }, WRITE],
      },
    ],
    'follower-rejoins-the-isr': [
      { label: t().leavesLabel, nudge: t().leavesNudge, moves: [pause(2)] },
      { label: t().rejoinsLabel, nudge: t().rejoinsNudge, moves: [resume(2)] },
    ],
    'leader-failover': [{ nudge: t().thirdInLineNudge, moves: [crash(1), crash(2)] }],
    'deposed-leader-is-fenced': [
      { label: t().deposedLabel, nudge: t().deposedNudge, moves: [isolate(2)] },
      { label: t().writeFailsLabel, nudge: t().writeFailsNudge, moves: [{ ...WRITE, broker: 2 }] },
    ],
    'log-truncation': [
      {
        nudge: t().truncateNudge,
        moves: [isolate(2), { ...WRITE, broker: 2 }, { type: 'reconnect', node: 2 }],
      },
    ],
    'unclean-leader-election': [
      { nudge: t().electWithoutLossNudge, moves: [start(3), crash(1), crash(2)] },
    ],
    'retries-and-idempotence': [{ nudge: t().retryElsewhereNudge, moves: [crash(1)] }],
    'topic-across-brokers': [
      { label: t().offlineLabel, nudge: t().offlineNudge, moves: [crash(2), crash(4)] },
      { label: t().onlineLabel, nudge: t().onlineNudge, moves: [start(4)] },
    ],
    'one-crash-many-partitions': [{ nudge: t().onlyOneBelowMinIsrNudge, moves: [crash(4)] }],
    'restarting-a-cluster': [
      { label: t().firstStoppedLabel, nudge: t().firstStoppedNudge, moves: [shutDown(1)] },
      { label: t().firstBackLabel, nudge: t().firstBackNudge, moves: [start(1)] },
      { label: t().secondStoppedLabel, nudge: t().secondStoppedNudge, moves: [shutDown(2)] },
      { label: t().secondBackLabel, nudge: t().secondBackNudge, moves: [start(2)] },
    ],
    'leader-imbalance': [
      {
        nudge: t().preferredLeadersNudge,
        moves: [start(3), { type: 'electLeader', election: 'preferred' }],
      },
    ],
    'disk-failure': [
      { nudge: t().diskBackNudge, moves: [{ type: 'repairLogDir', broker: 3 }, start(3)] },
    ],
    'reading-from-a-follower': [
      { label: t().staleReplicaLabel, nudge: t().staleReplicaNudge, moves: [isolate(3)] },
      { label: t().backToLeaderLabel, nudge: t().backToLeaderNudge, moves: [crash(3)] },
    ],
    'moving-a-replica': [
      {
        label: t().movedLabel,
        nudge: t().movedNudge,
        moves: [{ type: 'reassign', replicas: [1, 3, 4], throttle: 1_000_000 }],
      },
      {
        label: t().unthrottledLabel,
        nudge: t().unthrottledNudge,
        moves: [{ type: 'verifyReassignment' }],
      },
    ],
  };
  return new Map(Object.entries(guides)).get(scenarioId) ?? [];
}
