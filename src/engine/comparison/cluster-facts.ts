import { healthOf, isUnderReplicated } from '#core/partition-health';
import type { Frame } from '../frame';
import { groupAround } from '../partitions/frame-group';
import { situationsOf, totalScoreboard } from '../partitions/totals';
import { COMPARED_COUNTS, FactReader } from './facts';

/**
 * Reads the facts of a run with several partitions. Two runs may place their replicas differently, so only counts are compared:
 * the unhealthy partitions, and the scoreboard.
 */
export class ClusterFactReader extends FactReader {
  protected override read({ index }: Frame): void {
    const { track } = this;
    if (track.rows.hasSameCause[index] === true) return;
    // Read the state after the whole group of frames, because the picture shows that state from the group's first frame on.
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
