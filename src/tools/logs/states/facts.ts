import type { Observed, PartitionFactDetails } from '../evidence';
import { NO_LISTS } from './lists';
import { commits, DELETED } from './log-steps';
import type { Step } from './step';

/** What a line says besides a state. */
export function factOf({ seen, answer }: Step): PartitionFactDetails | null {
  const { form, writer, isr, proposedIsr, highWatermark, offset, details } = seen;
  if (proposedIsr !== null) {
    const unanswered = details.synchronous ? 'assumed' : 'unanswered';
    const otherwise = answer?.form === 'cachedZkVersion' ? 'rejected' : unanswered;
    return {
      kind: 'proposal',
      change: form === 'shrinkingIsr' ? 'shrink' : 'expand',
      broker: writer ?? -1,
      from: isr ?? [],
      to: proposedIsr,
      highWatermark,
      endOffset: offset,
      outOfSync: [],
      answer: commits(answer, seen) ? 'committed' : otherwise,
    };
  }
  if (form === 'cachedZkVersion' || form === 'failedToAlter') {
    const { change = null, label: error = null } = details;
    return { kind: 'rejectedProposal', broker: writer ?? -1, change, isr, error };
  }
  if (form === 'notEnoughReplicas') {
    const { isrSize = 0, minIsr = 0 } = details;
    return { kind: 'notEnoughReplicas', broker: writer, isr, isrSize, minIsr, lastTime: seen.time };
  }
  if (form === 'truncation') {
    const { outcome = 'attempted', endOffset } = details;
    const { leader } = seen;
    return {
      kind: 'truncation',
      outcome,
      broker: writer,
      leader,
      offset: offset ?? 0,
      highWatermark,
      endOffset,
    };
  }
  if (form === 'assignmentChange') {
    const { addingReplicas = null, removingReplicas = null } = details;
    return { kind: 'detailsChanged', ...NO_LISTS, addingReplicas, removingReplicas };
  }
  if (form === 'failedElection') return { kind: 'failedElection', strategy: details.label ?? null };
  if (form === 'strimziAvailability') {
    const { broker = null, minIsr = null } = details;
    return { kind: 'restartBlocked', broker, minIsr };
  }
  return seen.leader === DELETED ? { kind: 'topicDeleted' } : null;
}

export function observedOf({ leader, leaderEpoch, partitionEpoch, isr }: Observed): Observed {
  return { leader, leaderEpoch, partitionEpoch, isr };
}

/** Whether a fact only repeats an earlier one of the same state, as retries and other brokers' reports do. */
export function repeats(fact: PartitionFactDetails, earlier: PartitionFactDetails): boolean {
  if (fact.kind !== earlier.kind) return false;
  if (fact.kind === 'notEnoughReplicas' && earlier.kind === 'notEnoughReplicas') {
    const { broker, isr, isrSize, minIsr } = earlier;
    return (
      fact.broker === broker &&
      fact.isr === isr &&
      fact.isrSize === isrSize &&
      fact.minIsr === minIsr
    );
  }
  const canRepeat = ['stale', 'failedElection', 'restartBlocked', 'topicDeleted', 'contradiction'];
  return canRepeat.includes(fact.kind) && JSON.stringify(fact) === JSON.stringify(earlier);
}
