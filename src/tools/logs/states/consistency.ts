import type { PartitionFactDetails } from '../evidence';
import type { Observation } from '../store/observation';
import { observedOf } from './facts';
import { differ } from './log-steps';

type Note = (details: PartitionFactDetails, rows: readonly number[]) => void;
type Reason = Extract<PartitionFactDetails, { kind: 'contradiction' }>['reason'];

/** Follows the epochs of the observations that were kept, to find gaps and contradictions. */
export class Consistency {
  /** The latest observations that name a leader epoch and a partition epoch. */
  private ofEpoch: Observation | null = null;
  private ofVersion: Observation | null = null;
  /** Each state since then that has no such number can account for one that was skipped. */
  private statesSinceEpoch = 0;
  private statesSinceVersion = 0;

  /** Call this before the observation is applied, so that a gap stands between two states. */
  findGap(seen: Observation, note: Note): void {
    const epoch = this.ofEpoch?.leaderEpoch ?? null;
    const version = this.ofVersion?.partitionEpoch ?? null;
    const { leaderEpoch, partitionEpoch } = seen;
    if (epoch !== null && leaderEpoch !== null && leaderEpoch > epoch + 1 + this.statesSinceEpoch) {
      note({ kind: 'gap', counter: 'leaderEpoch', from: epoch, to: leaderEpoch }, []);
    } else if (version !== null && partitionEpoch !== null) {
      if (partitionEpoch <= version + 1 + this.statesSinceVersion) return;
      note({ kind: 'gap', counter: 'partitionEpoch', from: version, to: partitionEpoch }, []);
    }
  }

  check(seen: Observation, isNewState: boolean, isNewLeader: boolean, note: Note): void {
    const { ofEpoch, ofVersion } = this;
    const { leader, leaderEpoch, partitionEpoch, isr, replicas } = seen;
    const contradict = (reason: Reason, ...others: number[]) => {
      note({ kind: 'contradiction', reason, observed: observedOf(seen) }, [...others, seen.row]);
    };
    const isSameEpoch = ofEpoch !== null && ofEpoch.leaderEpoch === leaderEpoch;
    const isSameVersion = ofVersion !== null && ofVersion.partitionEpoch === partitionEpoch;
    if (isSameEpoch && differ(leader, ofEpoch.leader)) contradict('twoLeadersInEpoch', ofEpoch.row);
    else if (isSameVersion && differ(isr, ofVersion.isr)) {
      contradict('twoIsrsInPartitionEpoch', ofVersion.row);
    }
    if (isNewState && isr !== null) {
      if (leader !== null && leader >= 0 && !isr.includes(leader)) contradict('leaderOutsideIsr');
      if (replicas !== null && replicas.length > 0 && isr.some((id) => !replicas.includes(id))) {
        contradict('isrOutsideReplicas');
      }
    }

    if (leaderEpoch !== null) {
      if (!isSameEpoch || leader !== null) this.ofEpoch = seen;
      this.statesSinceEpoch = 0;
    } else if (isNewLeader) this.statesSinceEpoch++;
    if (partitionEpoch !== null) {
      if (!isSameVersion || isr !== null) this.ofVersion = seen;
      this.statesSinceVersion = 0;
    } else if (isNewState) this.statesSinceVersion++;
  }
}
