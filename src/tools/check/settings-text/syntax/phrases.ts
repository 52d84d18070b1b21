/** The value is set somewhere else. */
const elsewhere = () => '${}';

const TOPIC_CONFIGS =
  /(\.configs\(|\bNewTopic\(.{0,300}(?:\*\*|\b(?:topic_configs|config) ?= ?))(?!Map\.of|mapOf|(?:Collections\.)?singletonMap|dict\(|None\b)\w/;

/** What a line says through its wording rather than through a key: a pattern, and the key that its group is a value of. */
const PHRASES: readonly (readonly [RegExp, string, ((found: string) => string)?])[] = [
  [/\bKafka version ?: (\d\S*)/, 'Kafka version'],
  [/^(\d+\.\d+\.\d\S{0,20}) \(Commit:/, 'Kafka version'],
  [/\bkafka_2\.1\d-(\d+\.\d+(?:\.\d+)*)/, 'archive'],
  [/\bkafka-clients[:-](\d+\.\d[\w.-]*)/, 'kafka-clients'],
  [
    /eligible\.leader\.replicas\.version\s.{0,200}FinalizedVersionLevel: *(\d)/,
    'eligible.leader.replicas.version',
  ],
  [/\sElr: (\d)/, 'eligible.leader.replicas.version', () => '1'],
  [/metadata\.version\s.{0,200}FinalizedVersionLevel: *(\d\.\d+)/, 'metadata.version'],
  [
    /\bPartition: .{0,60}?\bReplicas: (\d+(?:, ?\d+){0,50})(?!.{0,200}Adding Replicas: \d)/,
    'replica list',
    (list) => String(list.split(',').length),
  ],
  [
    /--replica-assignment[ =]["']?([\d:]+)/,
    'replication.factor',
    (list) => String(list.split(':').length),
  ],
  [/\bNewTopic\([^,=]{1,200},[^,=]{1,80}, *(?:\(short\) *)?(\w+)(?![\w=])/, 'replication.factor'],
  [/\bTopicBuilder ?\.[^;]{0,600}?\.replicas\((\w+)\)/, 'replication.factor'],
  // franz-go's admin client, and rust-rdkafka's.
  [/\.CreateTopics?\(ctx, (?:-?\d+|\w{0,40}[pP]artition\w{0,40}), (-?\w+),/, 'replication.factor'],
  [/\bTopicReplication::Fixed\((-?\w+)\)/, 'replication.factor'],
  // A topic whose replicas are listed in code, or whose settings come from another object.
  [
    /\b(assignReplicas\(|replicasAssignments\(|replica_assignments? ?=)/,
    'replication.factor',
    elsewhere,
  ],
  [/\b(new NewTopic)\([^,]{1,200},[^,]{1,200}\)/, 'replication.factor', elsewhere],
  [/\bNewTopic\([^()]{0,300}(\*\w)/, 'replication.factor', elsewhere],
  [TOPIC_CONFIGS, 'min.insync.replicas', elsewhere],
  [TOPIC_CONFIGS, 'unclean.leader.election.enable', elsewhere],
  // Calls that only look like those above raise a doubt.
  [/\.replicas\((\w+)\)/, 'replication.factor mentioned'],
  [
    /\.CreateTopics?\(ctx, (?!-?\d|\w{0,40}[pP]artition)[\w"]+, -?\w+, (\w+)/,
    'replication.factor mentioned',
  ],
  [/\b(DisableIdempotentWrite)\(/, 'enable.idempotence', () => 'false'],
  [/--delete-config[ =]\S{0,200}(min\.insync\.replicas)/, 'min.insync.replicas', elsewhere],
  [/--delete-config[ =]\S{0,200}(unclean\.leader)/, 'unclean.leader.election.enable', elsewhere],
  // JavaScript's shorthand for `acks: acks`, and its spread of other options.
  [/(?:^|[{,] ?)(acks) ?(?:[,}]|$)/, 'acks', elsewhere],
  [/\.send\(\{[^[]{0,200}(\.\.\.)\w/, 'acks', elsewhere],
  [/^\s*<<: (\*|\[)/, 'extends'],
  [/\.([cC]reate_?[tT]opics?(?:Async)?)\(/, 'topic created'],
  [/(--create\b|onfigs for topic )/, 'topic exists'],
  [/ReplicationFactor: ?\d+\s+(Configs):/, 'topic described'],
  [/^(?:\$ )?(?:sudo )?(docker|podman) run (?!.*kafka-(?:topics|co))/, 'container started'],
  [/\s--(env-file)\b/, 'env_file'],
  [
    /(?<=^|\s)(?<!image: )((?:[\w.-]{1,60}\/){1,4}(?:kafka|kafka-native|cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)(?::[\w.${}-]+)?|(?:cp-)?kafka:\d+\.\d[\w.-]*)(?=\s|$)/,
    'named image',
  ],
];

export function phrasesIn(text: string): { key: string; value: string }[] {
  return PHRASES.flatMap(([pattern, key, convert]) => {
    const found = pattern.exec(text)?.[1];
    return found === undefined ? [] : [{ key, value: convert?.(found) ?? found }];
  });
}
