import { isIdempotent, type CheckSettings } from '../settings';
import { writeLesson } from '#documents/files/lesson-format';
import { linkCode } from '#documents/files/link-code';
import type { Scenario } from '#documents/lessons/scenario';
import { comparisonHash } from '#app/ui/routes/comparison-route';

/** The link code that carries a lesson, so that its run opens in any browser. */
export function lessonCode(lesson: Scenario): Promise<string> {
  return linkCode(writeLesson(lesson));
}

export function watchHash(code: string): string {
  return `#/kafka/${code}/0`;
}

/**
 * The hash of a run beside the same commands with changed settings. Null if the change adds or moves brokers, because
 * the same commands would then be another failure.
 */
export function compareHash(
  code: string,
  settings: CheckSettings,
  change: Partial<CheckSettings>,
): string | null {
  if (['replicas', 'zones', 'controllers', 'voters'].some((name) => name in change)) return null;
  const idempotence = isIdempotent({ ...settings, ...change });
  const changes = Object.entries({
    generation: change.kafka,
    'kafka.behaviour.eligibleLeaderReplicas': change.elr,
    minInsyncReplicas: change.minIsr,
    'kafka.uncleanLeaderElection': change.unclean,
    'producer.acks': change.acks,
    'producer.enable.idempotence': idempotence === isIdempotent(settings) ? undefined : idempotence,
  }).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)] as const]));
  return comparisonHash(
    { runId: code, kind: 'sandbox', scenarioId: null },
    Object.fromEntries(changes),
  );
}
