import type { CheckSettings } from '../settings';
import type { Finding, Place } from './facts';
import { inheritedValue } from './resolve/brokers';
import { elrOf, managedZonesOf, versionOf } from './resolve/cluster';
import { statementsOn } from './resolve/value';

type Name = 'minIsr' | 'unclean';

export interface Configured {
  readonly value: CheckSettings[Name];
  readonly place: Place;
}

/**
 * The values that texts give a setting, by topic, and under null for all other topics. A value that no line states, such as a
 * default, is left out.
 */
export function configuredValues(
  findings: readonly Finding[],
  name: Name,
): ReadonlyMap<string | null, Configured> {
  const kafka = versionOf(findings);
  const cluster = { kafka, elr: elrOf(findings, kafka.value), zones: managedZonesOf(findings) };
  const inherited = inheritedValue(findings, name, cluster).value;
  const values = new Map<string | null, Configured>();
  for (const finding of findings) {
    const stated = statementsOn(finding, name).at(-1);
    if (stated?.value === undefined) continue;
    const configured = { value: stated.value, place: { file: finding.file, line: stated.line } };
    const isOfTopic = finding.scope === 'topic' || finding.scope === 'topics';
    if (isOfTopic && finding.name !== undefined) values.set(finding.name, configured);
    else if (!isOfTopic && stated.value === inherited) values.set(null, configured);
  }
  return values;
}
