import { healthOf, isUnderReplicated } from '../../core/partition-health';
import type { Frame } from '../frame';
import { situationsOf, totalScoreboard } from '../partitions/totals';
import { COMPARED_COUNTS, FactReader } from './facts';

/**
 * The facts of a run with several partitions. Two runs may place their replicas differently, so only the counts are
 * compared: of the partitions in trouble, and of what the clients were told.
 */
export class ClusterFactReader extends FactReader {
  protected override read(frame: Frame): void {
    const situations = situationsOf(this.track, frame, 'after');
    for (const health of ['offline', 'belowMinIsr', 'underReplicated'] as const) {
      const { length: partitions } = situations.filter(({ view }) =>
        health === 'underReplicated' ? isUnderReplicated(view) : healthOf(view) === health,
      );
      this.set(health, { kind: 'health', health, partitions, signature: String(partitions) });
    }
    const scoreboard = totalScoreboard(situations);
    for (const count of COMPARED_COUNTS) {
      const total = scoreboard?.[count] ?? 0;
      this.set(count, { kind: 'score', count, total, signature: String(total) });
    }
  }
}
