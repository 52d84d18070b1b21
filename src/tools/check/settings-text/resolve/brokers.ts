// What a topic gets for a setting that it does not set. In KRaft, part of that comes from the active controller:
//
// - min.insync.replicas, if ELR is on (ConfigurationControlManager.maybeGenerateElrSafetyRecords);
// - unclean election, from Kafka 3.9 on (ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic);
// - the replication factor (ControllerServer), except for auto-created topics (AutoTopicCreationManager).
//
// A topic's value overrides a broker's dynamic value, then comes the cluster's, and last the file's. Where nodes or
// files disagree, the setting is uncertain and the less safe value is assumed. An absent replication factor or minimum
// is 1 or the platform's default, and uncertain if the text shows no broker. Absent unclean election is off, except
// before Kafka 0.11 and on Amazon MSK.

import { isAtLeast, releaseThatChanged } from '#sim/models/kafka/versions';
import type { CheckSettings } from '../../settings';
import type { Finding } from '../facts';
import t from '#texts/settings-text';
import { platformOf } from './cluster';
import {
  allRead,
  byDefault,
  doubted,
  lastOfEach,
  leastSafe,
  possible,
  statementsOn,
  USUAL,
  type Value,
  type Values,
} from './value';

export type TopicSetting = 'replicas' | 'minIsr' | 'unclean';

export interface Cluster extends Pick<Values, 'kafka' | 'elr'> {
  readonly zones: Values['zones'] | undefined;
}

export function inheritedValue<Name extends TopicSetting>(
  findings: readonly Finding[],
  name: Name,
  cluster: Cluster,
): Value<CheckSettings[Name]> {
  const within = (wanted: Finding['scope']) => findings.filter(({ scope }) => scope === wanted);
  const roleOf = (node: Finding) => statementsOn(node, 'roles').at(-1)?.value;
  const fallback = defaultOf(findings, name, cluster);
  const shared = leastSafe(name, lastOfEach(within('shared'), name));
  const valuesOf = (node: Finding) => {
    const [own] = lastOfEach([node], name);
    if (node.inherits === undefined) return [own ?? fallback, ...(shared ? [shared] : [])];
    const isMissing = node.inherits === 'file' && within('shared').length === 0;
    return [own ?? shared ?? doubted(fallback, isMissing ? USUAL[name] : [], t().otherFile)];
  };
  // A container whose mounted file is in the text is that file's node, not another one.
  const hasFiles = within('node').some(({ isFile }) => isFile);
  const nodes = within('node').filter(
    (node) => !hasFiles || node.inherits !== 'file' || statementsOn(node, name).length > 0,
  );
  const brokers = nodes.filter((node) => roleOf(node) !== 'controller');
  const ofControllers = leastSafe(
    name,
    nodes.filter((node) => /controller|both/.test(roleOf(node) ?? '')).flatMap(valuesOf),
  );
  const ofBrokers =
    leastSafe(name, brokers.flatMap(valuesOf)) ??
    shared ??
    (ofControllers ? doubted(ofControllers, [fallback.value], t().noBrokers) : fallback);

  const ofCluster = leastSafe(name, lastOfEach(within('cluster'), name));
  const perBroker = lastOfEach(within('broker'), name);
  const coversAll = perBroker.length >= Math.max(brokers.length, within('broker').length);
  if (perBroker.length > 0)
    return (
      leastSafe(name, coversAll ? perBroker : [...perBroker, ofCluster ?? ofBrokers]) ?? ofBrokers
    );
  if (ofCluster) return ofCluster;
  const mayHaveElr = possible(cluster.elr).includes(true) && isAtLeast(cluster.kafka.value, '4.0');
  if (name === 'minIsr' && !mayHaveElr) return ofBrokers;
  const heedsUnclean = (kafka: string) =>
    isAtLeast(kafka, releaseThatChanged('uncleanElectionSetting'));
  if (name === 'unclean' && !possible(cluster.kafka).some(heedsUnclean)) return ofBrokers;
  if (ofControllers === undefined) {
    const isHidden = brokers.some((node) => roleOf(node) === 'broker');
    // For the other two settings, the default is the least safe value.
    const theirs = name === 'unclean' && !shared ? USUAL[name] : [(shared ?? fallback).value];
    return doubted(ofBrokers, isHidden ? theirs : [], t().noController);
  }
  if (name === 'minIsr') {
    const mayLackElr =
      possible(cluster.elr).includes(false) ||
      possible(cluster.kafka).some((kafka) => !isAtLeast(kafka, '4.0'));
    return doubted(ofControllers, mayLackElr ? possible(ofBrokers) : [], t().controllerMinimum);
  }
  if (name === 'unclean') return doubted(ofControllers, possible(ofBrokers), t().controllerUnclean);
  const [lower, higher] =
    ofBrokers.value <= ofControllers.value
      ? [ofBrokers, ofControllers]
      : [ofControllers, ofBrokers];
  return doubted(lower, possible(higher), t().controllerReplicas);
}

function defaultOf<Name extends TopicSetting>(
  findings: readonly Finding[],
  name: Name,
  { kafka, zones }: Cluster,
): Value<CheckSettings[Name]> {
  const platform = platformOf(findings);
  const isTiered = allRead(findings, 'tiered').length > 0;
  const [first, ...others] = (zones ? possible(zones) : [1]).flatMap(
    (count) =>
      (platform?.defaults?.({ zones: count, isTiered })[name] ??
        []) as readonly CheckSettings[Name][],
  );
  const showsBrokers = findings.some(
    ({ scope, isDescribed = false }) => scope === 'node' || scope === 'shared' || isDescribed,
  );
  if (platform && first !== undefined) {
    const value = doubted(
      byDefault(first, platform.name),
      others,
      t().platformDefault(platform.name),
    );
    // A client's bootstrap address names the service, but not its configuration.
    const showsCluster = findings.some(
      ({ product, statements }) => product === platform.name && statements.length > 0,
    );
    return doubted(value, showsBrokers || showsCluster ? [] : USUAL[name], t().noBrokers);
  }
  const usual: readonly [CheckSettings[Name], CheckSettings[Name]] = USUAL[name];
  const wasOnByDefault = name === 'unclean' && !isAtLeast(kafka.value, '0.11');
  return doubted(
    byDefault(usual[wasOnByDefault ? 1 : 0]),
    showsBrokers ? [] : usual,
    t().noBrokers,
  );
}
