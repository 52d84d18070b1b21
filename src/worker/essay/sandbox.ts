import { configOf } from '#content/essay/bad-days';
import type { Design } from '#content/essay/design';
import { unstoredRun } from '../links/write-link';
import t from '#messages/design-talk';
import { writeRunFile } from '../runs/run-file';

/** The time between the producer's writes, which is the same as in a new sandbox. */
const SEND_INTERVAL_MS = 2_000;

/** The run file of a design's cluster, with steady writes, a consumer and no commands yet. */
export function sandboxFile(design: Design): string {
  const { clients, ...cluster } = configOf({ design, hasConsumer: true });
  const producers = clients.producers.map((each) => ({ ...each, intervalMs: SEND_INTERVAL_MS }));
  const config = { ...cluster, clients: { ...clients, producers } };
  return writeRunFile(
    unstoredRun({
      title: t().sandboxTitle,
      modelId: 'kafka',
      scenarioId: null,
      config,
      commands: [],
    }),
  );
}
