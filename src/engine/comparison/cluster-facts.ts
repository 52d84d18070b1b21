import { healthOf, isUnderReplicated } from '#core/partition-health';
import type { Frame } from '../frame';
import { groupAround } from '../partitions/frame-group';
import { situationsOf, totalScoreboard } from '../partitions/totals';
import { COMPARED_COUNTS, FactReader } from './facts';

/**
 * The facts of a run with several partitions. Two runs may place their replicas differently, so only the counts are
 * compared: of the partitions in trouble, and of what the clients were told.
 */
export class ClusterFactReader extends FactReader {
  protected override read({ index }: Frame): void {
    const { track } = this;
    if (track.rows.hasSameCause[index] === true) return;
    // From its first frame on, the picture shows all that a group of frames does.
    const situations = situationsOf(track, track.frame(groupAround(track, index).last), 'after');
    for (const health of ['offline', 'belowMinIsr', 'underReplicated'] as const) {
      const { length: partitions } = situations.filter(({ view }) =>
        health === 'underReplicated' ? isUnderReplicated(view) : healthOf(view) === health,
      );
      this.set(health, { kind: 'health', health, partitions, signature: String(partitions) });
    }
    const scoreboard = totalScoreboard(situations);
    for (const count of COMPARED_COUNTS) {
      const total = scoreboard[count];
      this.set(count, { kind: 'score', count, total, signature: String(total) });
    }
  }
}
