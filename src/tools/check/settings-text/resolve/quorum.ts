// What keeps the cluster's metadata: the mode, where the controllers run, and how many of them vote.
//
// What is assumed where the text is silent:
// - The mode is uncertain if the version may be one from 2.8 to 3.9.
// - The controllers are uncertain, but dedicated with ZooKeeper and on the platforms that products.ts marks.
// - There are three voters. That is uncertain for a KRaft cluster of one's own, once its controllers are known.

import { sum } from 'd3';
import { isAtLeast } from '#sim/models/kafka/versions';
import t from '#texts/settings-text';
import { DEFAULT_SETTINGS, MODES, modesOf, SETTING_MAX, usualMode } from '../../settings';
import { BOOTSTRAP_KEY, POOL_KEY, type Finding } from '../facts';
import { platformOf } from './cluster';
import {
  allRead,
  byDefault,
  doubted,
  lastOfEach,
  leastSafe,
  possible,
  statementsOn,
  unknown,
  type Value,
  type Values,
} from './value';

function keyOf({ origin }: Value<unknown>): string | null {
  return origin.kind === 'read' ? origin.key : null;
}

export function modeIn(
  findings: readonly Finding[],
  { kafka, controllers }: Pick<Values, 'kafka' | 'controllers'>,
): Values['mode'] {
  const [zookeeper] = allRead(findings, 'zookeeper');
  const [kraft] = [
    // A chart, an operator or an inventory has a section for brokers with ZooKeeper too.
    ...allRead(findings, 'roles').filter(
      (role) =>
        role.value !== 'broker' || /^(?:process\.roles|dependencies)/.test(keyOf(role) ?? ''),
    ),
    ...allRead(findings, 'voters'),
    ...allRead(findings, 'kraft'),
  ];
  const shown = (mode: Values['mode']['value'], evidence: Value<unknown> | undefined) =>
    evidence ? { value: mode, origin: evidence.origin, alternatives: [] } : byDefault(mode);
  const modes = new Set(possible(kafka).flatMap(modesOf));
  if (!modes.has('kraft')) return shown('zookeeper', zookeeper);
  if (!modes.has('zookeeper') || !possible(controllers).includes('dedicated'))
    return shown('kraft', kraft);
  if (zookeeper && kraft) return unknown('mode', t().bothModes, 'zookeeper');
  if (zookeeper) return shown('zookeeper', zookeeper);
  if (kraft) return shown('kraft', kraft);
  return doubted(byDefault(usualMode(kafka.value)), MODES, t().noMode);
}

export function controllersOf(
  findings: readonly Finding[],
  kafka: string,
  voters: Values['voters'] | undefined,
): Values['controllers'] {
  // Nodes with different roles are no conflict: one combined node is enough for a crash to take a voter along.
  const roles = allRead(findings, 'roles');
  const combined = roles.find(({ value }) => value === 'both');
  if (combined) {
    // A quorum of three or more survives one node, so the search need not know whether a leader can be outside it.
    const isMixed = (voters?.value ?? 3) < 3 && roles.some(({ value }) => value === 'broker');
    return { value: isMixed ? 'mixed' : 'combined', origin: combined.origin, alternatives: [] };
  }
  // A chart's section for brokers says nothing about its controllers.
  const shown =
    roles.find(({ origin }) => origin.kind === 'read' && origin.key !== 'broker.replicaCount') ??
    allRead(findings, 'zookeeper')[0];
  const hasVariable = findings.some((finding) =>
    statementsOn(finding, 'roles').some(({ flaw }) => flaw),
  );
  if (shown && !hasVariable) return { value: 'dedicated', origin: shown.origin, alternatives: [] };
  const platform = platformOf(findings);
  if (platform?.hasDedicatedControllers) return byDefault('dedicated', platform.name);
  return isAtLeast(kafka, '2.8') ? unknown('controllers', t().noRoles) : byDefault('dedicated');
}

/** The number of voters, if the text has a key for it. A static list comes before the servers that a node asks first. */
export function statedVoters(findings: readonly Finding[]): Values['voters'] | undefined {
  const withKeys = (isWanted: (key: string) => boolean) =>
    lastOfEach(
      findings.map((finding) => ({
        ...finding,
        statements: finding.statements.filter(({ key }) => isWanted(key)),
      })),
      'voters',
    );
  const pools = allRead(findings, 'voters').filter((pool) => keyOf(pool) === POOL_KEY);
  const ofPools = pools.slice(0, 1).map((first) => ({
    ...first,
    value: Math.min(
      SETTING_MAX.voters,
      sum(pools, ({ value }) => value),
    ),
  }));
  const listed = withKeys((key) => key !== BOOTSTRAP_KEY && key !== POOL_KEY);
  const stated = leastSafe('voters', [...listed, ...ofPools]);
  if (stated) return stated;
  const servers = leastSafe(
    'voters',
    withKeys((key) => key === BOOTSTRAP_KEY),
  );
  const nodes = findings.filter(
    (finding) =>
      finding.scope === 'node' &&
      /controller|both/.test(statementsOn(finding, 'roles').at(-1)?.value ?? ''),
  );
  const shown = Math.min(nodes.length, SETTING_MAX.voters);
  return servers && doubted(servers, shown > servers.value ? [shown] : [], t().moreControllers);
}

/** For a text that does not give the number. */
export function assumedVoters(
  findings: readonly Finding[],
  { mode, controllers }: Pick<Values, 'mode' | 'controllers'>,
): Values['voters'] {
  const platform = platformOf(findings);
  const isOpen =
    mode.value === 'kraft' &&
    controllers.origin.kind !== 'uncertain' &&
    platform?.hasDedicatedControllers !== true;
  return isOpen ? unknown('voters', t().noVoters) : byDefault(DEFAULT_SETTINGS.voters, 'isrscope');
}
