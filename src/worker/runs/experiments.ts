import type { ProducedRecordState } from '#core/clients-view';
import type { Command } from '#core/command';
import { experimentsOf, obstacleTo, type Experiment } from '#core/experiment';
import type { BrokerId, Ms } from '#core/ids';
import type { PossibleFault } from '#core/fault';
import { brokerOf, establishedLeader, type BrokerView, type ClusterView } from '#core/view';
import { eachPartition } from '#engine/partitions/each-partition';
import type { TrackHandle } from '#engine/track-handle';
import { KAFKA_FAULTS as faults, MINIKAFKA_FAULTS } from '#models/index';

/** An experiment is a few ordinary commands. Their times are found by running the model ahead, on a copy. */

/** How far to look ahead for a condition. Near at first, since that is cheap. */
const LOOK_AHEAD_MS = [1_000, 4_000, 16_000, 64_000];
/** Long enough for a write or two, so that each stage of an experiment can be seen. */
const HOLD_MS = 3_000;
/** How long a cluster that does not recover is watched: longer than it takes to fence a broker. */
const UNRECOVERED_MS = 12_000;
const SLOW_LINK_MS = 2_000;
const SLOW_FOR_MS = 12_000;
const FINISHED: readonly ProducedRecordState[] = ['acknowledged', 'failed', 'lost'];

/** Gives commands to a copy of a run. */
class Script {
  constructor(private readonly track: TrackHandle) {}

  get view(): ClusterView {
    return this.track.end.view;
  }

  give(...commands: readonly Command[]): void {
    for (const command of commands) this.track.perform(command);
  }

  cause(fault: PossibleFault): PossibleFault {
    this.give(fault.command);
    return fault;
  }

  wait(ms: Ms): void {
    this.give({ type: 'advanceClock', ms });
  }

  /** Runs the clock to the first moment at which a condition holds. If none is in sight, the clock stays. */
  waitUntil(holds: (view: ClusterView) => boolean, horizonsMs = LOOK_AHEAD_MS): boolean {
    if (holds(this.view)) return true;
    const found = this.firstAhead(holds, horizonsMs);
    if (found !== undefined) this.wait(found.nowMs - this.view.nowMs);
    return found !== undefined;
  }

  private firstAhead(
    holds: (view: ClusterView) => boolean,
    horizonsMs: readonly Ms[],
  ): ClusterView | undefined {
    for (const ms of horizonsMs) {
      const events = this.track.preview(this.track.commands.length, { type: 'advanceClock', ms });
      const found = events.find(({ after }) => holds(after));
      if (found !== undefined) return found.after;
    }
    return undefined;
  }

  /** Whether a producer keeps writing to the partition. Its topic or its keys may lead it only to others. */
  expectsWrites(): boolean {
    const { partition } = this.track;
    const writersOf = ({ clients }: ClusterView) =>
      clients?.producers.filter(({ intervalMs }) => intervalMs > 0) ?? [];
    if (writersOf(this.view).length === 0) return false;
    const isWriting = (view: ClusterView): boolean =>
      writersOf(view).some(({ records }) => {
        const newest = records.at(-1);
        return newest?.partition === partition && !FINISHED.includes(newest.state);
      });
    return (
      partition === null ||
      isWriting(this.view) ||
      this.firstAhead(isWriting, LOOK_AHEAD_MS) !== undefined
    );
  }

  /** The brokers that hold a replica of any partition. */
  get holders(): readonly BrokerId[] {
    const partitions = eachPartition(this.track);
    return [...new Set(partitions.flatMap(({ end }) => end.view.partition.replicas))];
  }

  /** Runs the clock until a broker is in the ISR of every partition of which it holds a replica. */
  waitUntilInSync(broker: BrokerId): boolean {
    return eachPartition(this.track).every((track) =>
      new Script(track).waitUntil(
        ({ partition }) => partition.isr.includes(broker) || !partition.replicas.includes(broker),
      ),
    );
  }
}

/** Lets the writes in flight finish, because a producer takes up a changed setting only then. A stuck write stays. */
function finishWrites(script: Script): void {
  const producersOf = ({ clients }: ClusterView) => clients?.producers ?? [];
  const newest = Math.max(
    ...producersOf(script.view).map(({ records }) => records.at(-1)?.id ?? -1),
  );
  script.waitUntil(
    (view) =>
      producersOf(view).every(({ oldestPending }) => (oldestPending?.id ?? Infinity) > newest),
    LOOK_AHEAD_MS.slice(0, 1),
  );
}

/** Runs the clock until writes succeed again, or in a partition without writes until there is a leader. */
function awaitRecovery(script: Script): void {
  const before = script.view;
  const { clients } = before;
  const writes = script.expectsWrites();
  const hasRecovered = script.waitUntil((view) => {
    const leader = establishedLeader(view);
    const isDeposed = ({ internals }: BrokerView): boolean =>
      internals?.role === 'leader' && internals !== leader?.internals;
    const score = view.clients?.scoreboard;
    // With acks=0, a record counts as written before it has reached a leader, which it may never do.
    const hasWritten =
      (score?.acknowledged ?? 0) > (clients?.scoreboard.acknowledged ?? 0) &&
      (leader?.log.endOffset ?? 0) >
        (brokerOf(before, leader?.brokerId ?? null)?.log.endOffset ?? 0);
    return (
      leader?.state === 'running' &&
      !view.brokers.some(isDeposed) &&
      (!writes || (hasWritten && score?.outageSinceMs === null))
    );
  });
  if (!hasRecovered) script.wait(UNRECOVERED_MS);
}

/** Leaves the cluster whole, so that the next experiment can follow. */
function repairAfterFailover(script: Script, leader: BrokerId, { repair }: PossibleFault): void {
  script.waitUntil(({ partition }) => partition.leader !== leader);
  script.wait(HOLD_MS);
  script.give(...repair);
  script.waitUntilInSync(leader);
}

/** The directory with a broker's replica, as a command names it. */
function diskOf({ view }: Script, broker: BrokerId) {
  const dir = brokerOf(view, broker)?.logDir;
  return { broker, ...(dir !== undefined && { dir }) };
}

/** The experiments of a model without a network, whose every call is a command. `follower` is in the ISR. */
const CALL_SCRIPTS: Partial<Record<Experiment, (script: Script, follower: BrokerId) => void>> = {
  worstMomentCrash(script, follower) {
    script.give(
      { type: 'produce', acks: '1', values: ['x'] },
      MINIKAFKA_FAULTS.promotion(script.view, follower).command,
    );
  },

  slowFollower(script, follower) {
    const { partition, settings } = script.view;
    const only = partition.replicas.filter((id) => id !== follower && id !== partition.leader);
    script.give({ type: 'produce', acks: 'all', values: ['x'] });
    script.wait(settings.replicaLagTimeMaxMs + 1);
    script.give({ type: 'fetchFollowers', only }, { type: 'fetchFollowers' });
  },
};

/** Each returns false if the cluster never reaches a state that it needs. */
const SCRIPTS: Record<Experiment, (script: Script, leader: BrokerId) => boolean> = {
  worstMomentCrash(script, leader) {
    const endOf = (view: ClusterView): number => brokerOf(view, leader)?.log.endOffset ?? 0;
    const start = endOf(script.view);
    if (!script.waitUntil((view) => endOf(view) > start)) return false;
    // The leader has just appended a record. The crash takes the fetch responses with it, but not the producer's.
    const dropped = script.cause(faults.allConnectionsDropped(leader));
    const responses = script.view.messages.filter(
      ({ from, to }) => from === leader && to === 'client',
    );
    const { nowMs } = script.view;
    const lastMs = Math.max(nowMs, ...responses.map(({ dueMs }) => dueMs ?? nowMs));
    if (lastMs > nowMs) script.wait(lastMs - nowMs);
    script.give(...dropped.repair);
    repairAfterFailover(script, leader, script.cause(faults.crash(script.view, leader)));
    return true;
  },

  rollingRestart(script) {
    return script.holders.every((broker, index) => {
      const stateIn = (view: ClusterView) => brokerOf(view, broker)?.state;
      if (index > 0) script.wait(HOLD_MS);
      const { repair } = script.cause(faults.shutdown(script.view, broker));
      if (!script.waitUntil((view) => stateIn(view) === 'stopped')) return false;
      script.give(...repair);
      return script.waitUntilInSync(broker);
    });
  },

  slowFollower(script, leader) {
    const follower = script.view.partition.isr.findLast((broker) => broker !== leader);
    if (follower === undefined) return false;
    const { repair } = script.cause(faults.slowLink(leader, follower, SLOW_LINK_MS));
    script.wait(SLOW_FOR_MS);
    script.give(...repair);
    return true;
  },

  isolatedLeader(script, leader) {
    repairAfterFailover(script, leader, script.cause(faults.isolation(script.view, leader)));
    return true;
  },

  lostDisk(script, leader) {
    const crash = script.cause(faults.crash(script.view, leader));
    script.cause(faults.lostLog(script.view, leader));
    repairAfterFailover(script, leader, crash);
    return true;
  },

  fullDisk(script, leader) {
    const full = faults.fullDisk(script.view, diskOf(script, leader));
    if (full.obstacle !== null) return false;
    const stateIn = (view: ClusterView) => brokerOf(view, leader)?.state;
    script.cause(full);
    script.waitUntil(({ partition }) => partition.leader !== leader);
    script.wait(HOLD_MS);
    script.give(...full.repair.filter(({ type }) => type === 'repairLogDir'));
    // A broker that has kept running takes the directory back only when it starts again (SF-7).
    if (stateIn(script.view) === 'running') {
      script.cause(faults.shutdown(script.view, leader));
      if (!script.waitUntil((view) => stateIn(view) === 'stopped')) return false;
    }
    script.give(...full.repair.filter(({ type }) => type === 'start'));
    script.waitUntilInSync(leader);
    return true;
  },

  slowDisk(script, leader) {
    const follower = script.view.partition.isr.findLast((broker) => broker !== leader);
    if (follower === undefined) return false;
    const slow = faults.slowDisk(script.view, diskOf(script, follower));
    if (slow.obstacle !== null) return false;
    script.cause(slow);
    const hasLeft = script.waitUntil((view) => !view.partition.isr.includes(follower));
    script.wait(hasLeft ? HOLD_MS : SLOW_FOR_MS);
    script.give(...slow.repair);
    script.waitUntilInSync(follower);
    return true;
  },
};

/**
 * The commands of an experiment that starts after `step`; null if it cannot be run there. `track` is not changed. The
 * leader is that of the partition which it shows, or else of the first.
 */
export function experimentCommands(
  track: TrackHandle,
  step: number,
  experiment: Experiment,
): readonly Command[] | null {
  const copy = track.upTo(step).inPartition(track.partition ?? 0);
  const script = new Script(copy);
  finishWrites(script);
  const { view } = script;
  const { leader, isr } = view.partition;
  const isOffered = experimentsOf(view.capabilities).includes(experiment);
  if (leader === null || !isOffered || obstacleTo(experiment, view) !== null) return null;
  if (view.capabilities.network) {
    if (!SCRIPTS[experiment](script, leader)) return null;
    awaitRecovery(script);
  } else CALL_SCRIPTS[experiment]?.(script, isr.findLast((id) => id !== leader) ?? leader);
  return copy.commands.slice(step);
}
