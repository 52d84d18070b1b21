import type { Command } from '../core/command';
import { obstacleTo, type Experiment } from '../core/experiment';
import type { BrokerId, Ms } from '../core/ids';
import { brokerOf, type ClusterView } from '../core/view';
import type { TrackHandle } from './track-handle';

/** An experiment is a few ordinary commands. Their times are found by running the model ahead, on a copy. */

/** How far to look ahead for a condition. Near at first, since that is cheap. */
const LOOK_AHEAD_MS = [1_000, 4_000, 16_000, 64_000];
/** Long enough for a write or two, so that each stage of an experiment can be seen. */
const HOLD_MS = 3_000;
const SLOW_LINK_MS = 2_000;
const SLOW_FOR_MS = 12_000;

/** Gives commands to a copy of a run. */
class Script {
  constructor(private readonly track: TrackHandle) {}

  get view(): ClusterView {
    return this.track.end.view;
  }

  give(...commands: readonly Command[]): void {
    for (const command of commands) this.track.perform(command);
  }

  wait(ms: Ms): void {
    this.give({ type: 'advanceClock', ms });
  }

  /** Runs the clock to the first moment at which a condition holds. If none is in sight, the clock stays. */
  waitUntil(holds: (view: ClusterView) => boolean): boolean {
    if (holds(this.view)) return true;
    for (const ms of LOOK_AHEAD_MS) {
      const events = this.track.preview(this.track.commands.length, { type: 'advanceClock', ms });
      const found = events.find(({ after }) => holds(after));
      if (found === undefined) continue;
      this.wait(found.after.nowMs - this.view.nowMs);
      return true;
    }
    return false;
  }
}

/** Each returns false if the cluster never reaches a state that it needs. */
const SCRIPTS: Record<Experiment, (script: Script, leader: BrokerId) => boolean> = {
  worstMomentCrash(script, leader) {
    const endOf = (view: ClusterView): number => brokerOf(view, leader)?.log.endOffset ?? 0;
    const start = endOf(script.view);
    if (!script.waitUntil((view) => endOf(view) > start)) return false;
    // The leader has just appended a record. The crash takes the fetch responses with it, but not the producer's.
    script.give({ type: 'disconnect', node: leader });
    const responses = script.view.messages.filter(
      ({ from, to }) => from === leader && to === 'client',
    );
    const { nowMs } = script.view;
    const lastMs = Math.max(nowMs, ...responses.map(({ dueMs }) => dueMs ?? nowMs));
    if (lastMs > nowMs) script.wait(lastMs - nowMs);
    script.give({ type: 'crash', node: leader }, { type: 'reconnect', node: leader });
    return true;
  },

  rollingRestart(script) {
    return script.view.partition.replicas.every((broker, index) => {
      const stateIn = (view: ClusterView) => brokerOf(view, broker)?.state;
      if (index > 0) script.wait(HOLD_MS);
      script.give({ type: 'shutdown', broker });
      if (!script.waitUntil((view) => stateIn(view) === 'stopped')) return false;
      script.give({ type: 'start', node: broker });
      return script.waitUntil(({ partition }) => partition.isr.includes(broker));
    });
  },

  slowFollower(script, leader) {
    const follower = script.view.partition.isr.findLast((broker) => broker !== leader);
    if (follower === undefined) return false;
    const link = { type: 'setLink', from: leader, to: follower, state: 'open' } as const;
    script.give({ ...link, delayMs: SLOW_LINK_MS });
    script.wait(SLOW_FOR_MS);
    script.give({ ...link, delayMs: null });
    return true;
  },

  isolatedLeader(script, leader) {
    script.give({ type: 'disconnect', node: leader });
    script.waitUntil(({ partition }) => partition.leader !== leader);
    script.wait(HOLD_MS);
    script.give({ type: 'reconnect', node: leader });
    return true;
  },

  lostDisk(script, leader) {
    script.give({ type: 'crash', node: leader }, { type: 'loseLog', broker: leader });
    script.waitUntil(({ partition }) => partition.leader !== leader);
    script.wait(HOLD_MS);
    script.give({ type: 'start', node: leader });
    return true;
  },
};

/** The commands of an experiment that starts after `step`; null if it cannot be run there. `track` is not changed. */
export function experimentCommands(
  track: TrackHandle,
  step: number,
  experiment: Experiment,
): readonly Command[] | null {
  const copy = track.upTo(step);
  const { view } = copy.end;
  const { leader } = view.partition;
  if (leader === null || obstacleTo(experiment, view) !== null) return null;
  return SCRIPTS[experiment](new Script(copy), leader) ? copy.commands.slice(step) : null;
}
