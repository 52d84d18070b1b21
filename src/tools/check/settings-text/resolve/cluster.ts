// The settings of the cluster as a whole: its version, ELR and zones.
//
// What is assumed where the text is silent:
// - The version is uncertain: 4.4 (3.9 with ZooKeeper) or 3.6. A protocol version is a lower bound.
// - ELR is off before 4.1, and uncertain from then on, because an upgrade does not enable it.
// - There is one zone. That is uncertain if racks are on but not listed, pods are spread, or the text shows no broker.

import { isAtLeast, isKnownVersion, nearestVersion, rulesOf } from '#sim/models/kafka/versions';
import { SETTING_MAX } from '../../settings';
import type { Finding } from '../facts';
import checks from '#texts/config-checks';
import t from '#texts/settings-text';
import { PRODUCTS, type Platform } from '../products';
import {
  allRead,
  byDefault,
  doubted,
  lastOfEach,
  leastSafe,
  placeText,
  statementsOn,
  unknown,
  USUAL,
  type Values,
} from './value';

const LAST_WITH_ZOOKEEPER = '3.9';

export function platformOf(findings: readonly Finding[]): Platform | undefined {
  return PRODUCTS.platforms.findLast(({ name }) =>
    findings.some(({ product }) => product === name),
  );
}

export function versionOf(findings: readonly Finding[]): Values['kafka'] {
  const read =
    leastSafe('kafka', allRead(findings, 'kafka')) ??
    leastSafe('kafka', allRead(findings, 'tools'));
  if (read) return read;
  const newest = allRead(findings, 'zookeeper').length > 0 ? LAST_WITH_ZOOKEEPER : USUAL.kafka[0];
  const protocol = leastSafe('kafka', allRead(findings, 'protocol'));
  if (protocol?.origin.kind === 'read')
    return doubted(protocol, [newest], t().onlyProtocol(protocol.origin.key));
  const oldest = allRead(findings, 'elr').length > 0 ? '4.0' : USUAL.kafka[1];
  return protocol ?? doubted(byDefault(newest), [oldest], t().noVersion);
}

/** A version whose rules are not known is uncertain, even if an option or an answer gives it. */
export function withUnknownRules(kafka: Values['kafka']): Values['kafka'] {
  if (isKnownVersion(kafka.value)) return kafka;
  const nearest = nearestVersion(kafka.value);
  return doubted(kafka, [nearest], checks().unknownVersion(kafka.value, nearest));
}

export function elrOf(findings: readonly Finding[], kafka: string): Values['elr'] {
  if (!isAtLeast(kafka, '4.0')) return byDefault(false);
  const read = leastSafe('elr', allRead(findings, 'elr'));
  if (read) return read;
  if (!rulesOf(kafka).eligibleLeaderReplicas) return byDefault(false);
  // A newer metadata version proves nothing, because raising it does not enable the feature.
  const older = allRead(findings, 'protocol').find(({ value }) => !isAtLeast(value, '4.1'));
  return older
    ? { value: false, origin: older.origin, alternatives: [] }
    : unknown('elr', t().noElr);
}

/** The zones of a managed service, on which its defaults depend. */
export function managedZonesOf(findings: readonly Finding[]): Values['zones'] | undefined {
  if (!platformOf(findings)?.hasZones) return undefined;
  return (
    leastSafe('zones', [...allRead(findings, 'zones'), ...lastOfEach(findings, 'zones')]) ??
    unknown('zones', t().noZoneCount)
  );
}

/** One broker's rack shows that the cluster has racks, but not how many. */
export function rackZonesOf(findings: readonly Finding[], replicas: number): Values['zones'] {
  const others = findings.filter(
    (finding) => statementsOn(finding, 'roles').at(-1)?.value !== 'controller',
  );
  const statements = others.flatMap((finding) => statementsOn(finding, 'rack'));
  const showsBrokers = others.some(({ scope }) => scope === 'node' || scope === 'shared');
  const spread = allRead(findings, 'spread')[0]?.origin;
  const assumed = byDefault(Math.min(replicas, USUAL.zones[0]));
  if (statements.length === 0 && spread?.kind === 'read')
    return doubted(assumed, [1], t().spreadWithoutRacks(placeText(spread.place)));
  if (statements.length === 0)
    return doubted(byDefault(1), showsBrokers ? [] : [USUAL.zones[0]], t().noZoneCount);
  const racks = allRead(others, 'rack');
  const brokers = others.filter(({ scope }) => scope === 'node');
  const count = Math.min(new Set(racks.map(({ value }) => value)).size, SETTING_MAX.zones);
  const showsSeveral = count > 1 || (brokers.length > 1 && racks.length > 1);
  if (racks[0] === undefined || !showsSeveral || racks.length < statements.length)
    return doubted(assumed, [1], t().noZoneCount);
  return doubted(
    { value: count, origin: racks[0].origin, alternatives: [] },
    racks.length < brokers.length ? [1] : [],
    t().noZoneCount,
  );
}
