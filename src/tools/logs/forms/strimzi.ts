import { Report } from '../store/observation';
import type { Family } from './family';
import { LIST, matchAt, numberOrNull, sticky, TOPIC } from './patterns';

const BLOCKED = sticky`(?<=(${TOPIC})/(\d{1,9}) )will be under-replicated \(ISR=\{(${LIST})?\}, replicas=\[(${LIST})?\](?:, min\.insync\.replicas=(\d+)\)(?: if broker (\d+) )?)?`;

/** Strimzi's operator prints a partition's ISR when it postpones a restart. */
export const strimziOperator: Family = (findings, line) => ({
  'will be under-replicated'(text, at) {
    const match = matchAt(BLOCKED, text, at);
    if (match === null) return false;
    const [, topic = '', partition = '', isr = '', replicas = '', value, broker] = match;
    const report = new Report('strimziAvailability');
    report.isr = isr;
    report.replicas = replicas;
    report.details = findings.details({
      minIsr: numberOrNull(value) ?? undefined,
      broker: numberOrNull(broker) ?? undefined,
    });
    findings.observe(`${topic}-${partition}`, report, line);
    if (value !== undefined) {
      findings.setting({ key: 'minIsr', value, source: 'enforced', topic }, report.form, line);
    }
    return true;
  },
});
