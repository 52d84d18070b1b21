import type { Target } from './entry';

const CONFIGS_HEADER = /\bconfigs for (topic|brokers in the cluster|broker)\b ?'?([\w.-]*)/i;
const TOPIC_NAME =
  /\bTopic: ?([\w.-]+)(?=\s+(?:TopicId|Partition|Replication|Configs))|--topic[ =]["']?([\w.-]+)|\btopic ([\w.-]+) with new configuration|\bCreated log for partition ([\w.-]+)-\d+ |type=TOPIC, name='([\w.-]+)|\b(?:NewTopic|TopicBuilder ?\.name)\( ?(?:name=)?["']([\w.-]+)/;
const UNNAMED_TOPIC =
  /--(?:topic|(?:add|delete)-config)[ =]|(?:^ {0,20}|(?:kafka|topic|--create|--partitions).{0,300})--replication-factor|--config (?:min|unclean)\.|\bNewTopic\(|\bTopicBuilder\b ?\.|\.(?:assignReplicas|replicasAssignments|configs)\(|\breplica_assignments? ?=|\.CreateTopics?\(ctx, \w+, -?\w+,|TopicReplication::Fixed/;
const SYNONYM_SCOPES: Readonly<Record<string, Target['scope']>> = {
  DYNAMIC_TOPIC: 'topic',
  DYNAMIC_BROKER: 'broker',
  DYNAMIC_DEFAULT_BROKER: 'cluster',
  STATIC_BROKER: 'node',
  DEFAULT: 'node',
};

/** What a command or a log line names by itself. */
export function targetOf(text: string): Target | undefined {
  const topic = TOPIC_NAME.exec(text)?.slice(1).find(Boolean);
  if (topic !== undefined) return { scope: 'topic', name: topic };
  if (
    /Updating cluster configuration|--entity-default|--broker-defaults|type=BROKER, name=''/.test(
      text,
    )
  )
    return { scope: 'cluster', name: null };
  const name =
    /(?:--entity-name[ =]["']?|Updating broker |--broker )([\w.-]+)/.exec(text)?.[1] ?? null;
  if (/Updating broker \d+ with new configuration|--entity-type[ =]brokers|--broker \d/.test(text))
    return { scope: 'broker', name };
  return UNNAMED_TOPIC.test(text) ? { scope: 'topic', name } : undefined;
}

/** Follows the headers of `kafka-configs --describe`, which hold for the lines below them. */
export class Targets {
  private described: Target | undefined;

  next(text: string): Target | undefined {
    const [, type, name = ''] = CONFIGS_HEADER.exec(text) ?? [];
    if (type === 'topic' || type === 'broker') this.described = { scope: type, name };
    else if (type !== undefined) this.described = { scope: 'cluster', name: null };
    else if (!/^\s|\ssensitive=/.test(text)) this.described = undefined;

    // A topic's description shows the value in force, wherever it was set.
    if (this.described?.scope === 'topic') return targetOf(text) ?? this.described;
    const scope = SYNONYM_SCOPES[/\ssynonyms=\{([A-Z_]+)_CONFIG:/.exec(text)?.[1] ?? ''];
    if (scope !== undefined) return { scope, name: this.described?.name ?? '' };
    return targetOf(text) ?? this.described;
  }
}
