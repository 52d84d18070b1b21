import type { Drill } from '../drill';
import type { MetricName } from '../metrics';

/** The charts that a drill opens with. Only the alert decides them, so that they give nothing away. */
export function defaultMetrics({ alert }: Drill): readonly MetricName[] {
  const usual = 'UnderReplicatedPartitions';
  return [alert, alert === usual ? 'IsrShrinksPerSec' : usual, 'maxLatencyMs', 'retried'];
}
