/** The commands that the story suggests. isrscope only shows them. */
import { oneLine } from '../../../i18n/user-text';
import { brokersNamed } from '../../../i18n/words';
import type { Brokers } from '../../evidence';
import { partitionName, type PartitionId } from '../../explain/partition';
import { nextSteps as t } from './messages/next-steps';

export interface Step {
  readonly risk: 'looks' | 'changes' | 'losesData';
  /** What it is for. One that can lose data says so here. */
  readonly purpose: string;
  readonly command: string;
}

/** One word for a POSIX shell, on one line. */
export function shellQuoted(text: string): string {
  return `'${oneLine(text).replaceAll("'", String.raw`'\''`)}'`;
}

const tool = (name: string, options: string): string =>
  `kafka-${name}.sh --bootstrap-server HOST:9092 ${options}`.trimEnd();
const look = (purpose: string, command: string): Step => ({ risk: 'looks', purpose, command });
const ofTopic = (topic: string): string =>
  `--entity-type topics --entity-name ${shellQuoted(topic)}`;

export const STEPS = {
  underReplicated: () =>
    look(t().underReplicated, tool('topics', '--describe --under-replicated-partitions')),
  belowMinIsr: () => look(t().belowMinIsr, tool('topics', '--describe --under-min-isr-partitions')),
  offline: () => look(t().offline, tool('topics', '--describe --unavailable-partitions')),
  describeAll: () => look(t().describeAll, tool('topics', '--describe')),
  describeTopic: (topic: string) =>
    look(
      t().describeTopic(oneLine(topic)),
      tool('topics', `--describe --topic ${shellQuoted(topic)}`),
    ),
  topicSettings: (topic: string) =>
    look(t().topicSettings(oneLine(topic)), tool('configs', `--describe --all ${ofTopic(topic)}`)),
  liveBrokers: () => look(t().liveBrokers, `${tool('broker-api-versions', '')} | grep 'id: '`),
  logDirectories: (brokers: Brokers) =>
    look(
      t().logDirectories(brokersNamed(brokers)),
      tool('log-dirs', `--describe --broker-list ${brokers.join()}`),
    ),
  fetcherLines: (follower: number, leader: number) =>
    look(
      t().fetcherLines(follower, leader),
      `grep 'replicaId=${follower}, leaderId=${leader},' server.log`,
    ),
  reassignments: () => look(t().reassignments, tool('reassign-partitions', '--list')),
  consumerGroups: () =>
    look(t().consumerGroups, tool('consumer-groups', '--describe --all-groups')),

  preferredElection: (): Step => ({
    risk: 'changes',
    purpose: t().preferredElection,
    command: tool('leader-election', '--election-type preferred --all-topic-partitions'),
  }),
  uncleanElection: (id: PartitionId): Step => ({
    risk: 'losesData',
    purpose: t().uncleanElection(oneLine(partitionName(id))),
    command: tool(
      'leader-election',
      `--election-type unclean --topic ${shellQuoted(id.topic)} --partition ${id.partition}`,
    ),
  }),
  lowerMinIsr: (topic: string, minimum: number): Step => ({
    risk: 'losesData',
    purpose: t().lowerMinIsr(oneLine(topic)),
    command: tool(
      'configs',
      `--alter ${ofTopic(topic)} --add-config min.insync.replicas=${minimum}`,
    ),
  }),
};
