import { METRIC_TILES_MAX } from '#core/subject';
import type { RunInfo } from '#worker/protocol/index';
import { readSaved, writeSaved } from '../ui/local-storage';

const STORAGE_PREFIX = 'isrscope.pins/';

/**
 * The JMX names of the metrics that the user has pinned to the stage. The browser keeps one list for the runs without a
 * scenario and one for the branches of each scenario, so that the sandbox's pins stay out of a lesson's challenge.
 */
export class PinnedMetrics {
  /** False in an embed and while a video is recorded. */
  isEnabled = false;
  /** The lists that were changed in this tab, which also work if the browser refuses to keep them. */
  private changed = $state.raw<Readonly<Record<string, readonly string[]>>>({});

  /** Null if nothing can be pinned in this run. */
  of(run: RunInfo | null): readonly string[] | null {
    if (!this.isEnabled || run?.isOwn !== true) return null;
    const key = keyOf(run);
    return this.changed[key] ?? readSaved(key)?.match(/\S+/g)?.slice(0, METRIC_TILES_MAX) ?? [];
  }

  set(run: RunInfo, names: readonly string[]): void {
    this.changed = { ...this.changed, [keyOf(run)]: names };
    writeSaved(keyOf(run), names.join(' '));
  }
}

function keyOf({ scenarioId }: RunInfo): string {
  return STORAGE_PREFIX + (scenarioId ?? '');
}
