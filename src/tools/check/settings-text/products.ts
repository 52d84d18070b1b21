// All that the reader knows about images, operators, services and client libraries. Each entry names its source.

import type { CheckSettings } from '../settings';

type Acks = CheckSettings['acks'];

interface Product {
  readonly name: string;
  readonly source: string;
}

export interface Image extends Product {
  readonly repository: RegExp;
  /** The environment variables that reach the broker's configuration. */
  readonly variables: RegExp;
  /** Blocks of other Helm charts, which the image's own chart does not have. */
  readonly foreignBlocks?: readonly string[];
  /** The tag is a version of Confluent Platform. */
  readonly isConfluent?: true;
  /** It creates the topics in `KAFKA_CREATE_TOPICS`. */
  readonly createsTopics?: true;
}

export interface Platform extends Product {
  /** Matches a text that uses it. */
  readonly mark: RegExp;
  /** Matches a line that defines the brokers, which have the defaults for all that the text does not set. */
  readonly defines?: RegExp;
  readonly hasDedicatedControllers?: true;
  /** A cluster in the text gets a configuration only through a reference to it. */
  readonly attachment?: { readonly cluster: RegExp; readonly reference: RegExp };
  /** It always spreads the brokers over two or three zones. */
  readonly hasZones?: true;
  /** The values that a setting may have by default, the assumed one first. Kafka's default holds for the rest. */
  readonly defaults?: (cluster: { zones: number; isTiered: boolean }) => {
    readonly replicas: readonly number[];
    readonly minIsr: readonly number[];
    readonly unclean: readonly boolean[];
  };
}

export interface Client extends Product {
  /** Matches source code that uses the library. */
  readonly mark?: RegExp;
  /** Matches once for each producer that source code configures. */
  readonly creates?: RegExp;
  /** Matches the keys, in Kafka's spelling, that show a producer in a configuration file. */
  readonly keys?: RegExp;
  /** Its group is the name of a channel, which has a producer of its own. */
  readonly channel?: RegExp;
  /** Keys outside its own that its producers inherit. */
  readonly inherits?: RegExp;
  /** Matches the keys of its consumers. With only those channels, there is no producer. */
  readonly consumes?: RegExp;
  /** It is the Java client, or is built on it. */
  readonly isJava?: true;
  /** It takes a map of properties, which source code may load from elsewhere. */
  readonly takesProperties?: true;
  /** All the keys that reach its producers, the weakest first. */
  readonly precedence?: readonly RegExp[];
  /** The default. A second value is the default of other versions of the library. */
  readonly acks: readonly [Acks, Acks?];
  /** The default with acks=all. */
  readonly idempotence: boolean;
  /** It cannot tell 0 under this key from no value, and then uses its default. */
  readonly zeroIsUnset?: string;
  /** The library's names for the values of acks. */
  readonly constants?: Readonly<Record<string, Acks>>;
}

const KAFKA_GO_ACKS = { RequireNone: '0', RequireOne: '1', RequireAll: 'all' } as const;
const PLAIN_VARIABLES = /^KAFKA_(?!CFG_)/;

const propertiesIn = ({ source }: RegExp) =>
  new RegExp(String.raw`${source}\.(?:acks|enable\.idempotence)$`);
const SPRING_BOOT_KEYS = [
  propertiesIn(/\bspring\.kafka\.properties/),
  /\bspring\.kafka\.producer\.acks$/,
  propertiesIn(/\bspring\.kafka\.producer\.properties/),
];

export const JAVA_CLIENT: Client = {
  name: 'Java client',
  isJava: true,
  source: 'apache/kafka: docs/upgrade.html, on KIP-679',
  mark: /\bProducerConfig[. ](?!\{)|\bKafkaProducer[<[]|new KafkaProducer/,
  creates: /\bnew (?:Default)?KafkaProducer(?:Factory)?\b/,
  acks: ['all', '1'],
  idempotence: true,
};

/** The chart creates its listed topics with a replication factor of its own, whatever the brokers' default is. */
export const BITNAMI_CHART = {
  source: 'bitnami/charts: provisioning.replicationFactor in bitnami/kafka/README.md',
  topic: /\bprovisioning\.topics\.#\d+(?:\.name)?$/,
  replicas: 1,
  /** Matches `name=value` for the keys that show its values. */
  keys: /(?:^|\bkafka\.)(?:kraft\.enabled|auth\.client\.protocol|listeners\.(?:client|interbroker)\.protocol|(?:broker|controller)\.replica\.count)=|\bkafka\.replica\.count=/,
};

/** Whose settings a section of a document holds. The patterns are in Kafka's spelling. */
export const SECTIONS = {
  source:
    'values.yaml in bitnami/charts and confluentinc/cp-helm-charts; confluentinc/cp-ansible; KafkaSpec in strimzi/strimzi-kafka-operator; KafkaClusterSpec in banzaicloud/koperator',
  /** The last word of the brokers' section. */
  brokers: /^(?:kafka|brokers?|controllers?|kraft|msk)$/,
  /** The last word of a section whose children can be groups of brokers. */
  collections: /^(?:clusters|pools|groups|hosts|environments)$/,
  /** Words that do not change whose section it is. */
  neutral:
    /^(?:\d*|spec|data|values|vars|all|global|common|defaults?|custom|extra|additional|overrides?|conf|cfg|configs?|configurations?|properties|settings|options|env|environment|server|cluster|wide|read|only|topic|template|pod|dev|test|staging|prod|production)$/,
  /** Programs with replicas or internal topics of their own. */
  others:
    /cruise\.?control|schema\.?registry|control\.?center|ksql|kminion|akhq|kafka\.(?:ui|minion)\b|strimzi\.canary|cassandra|scylla|keyspace|\bh?dfs|loki|mimir|cortex|tempo\b|ingester|thanos|solr|rabbit|pulsar|celery/,
};

/** An image's own script, which turns the environment into Kafka's configuration. */
export const START_SCRIPTS = {
  source:
    'the CMD of apache/kafka: docker/jvm/Dockerfile, and of the Dockerfiles in confluentinc/kafka-images and bitnami/containers',
  path: /docker\/run|run\.sh/,
};

export const PRODUCTS: {
  readonly images: readonly Image[];
  readonly platforms: readonly Platform[];
  /** Where several match, the first counts. */
  readonly clients: readonly Client[];
} = {
  images: [
    {
      name: 'apache/kafka',
      source: 'apache/kafka: KafkaDockerWrapper.getServerConfigsFromEnv',
      repository: /\bapache\/kafka(?:-native)?$/,
      variables: PLAIN_VARIABLES,
    },
    {
      name: 'confluentinc/cp-kafka',
      source:
        'confluentinc/kafka-images: kafka/include/etc/confluent/docker/kafka.properties.template',
      repository: /\b(?:cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)$/,
      variables: PLAIN_VARIABLES,
      isConfluent: true,
    },
    {
      name: 'bitnami/kafka',
      source:
        'bitnami/containers: bitnami/kafka/README.md; kafka_create_alias_environment_variables in libkafka.sh; bitnami/charts: bitnami/kafka/values.yaml',
      foreignBlocks: ['configurationOverrides'],
      repository: /\bbitnami\w*\/kafka$/,
      variables: /^KAFKA_(?:CFG_|(?:DEFAULT_REPLICATION_FACTOR|PROCESS_ROLES)$)/,
    },
    {
      name: 'wurstmeister/kafka',
      source: 'wurstmeister/kafka-docker: README.md',
      repository: /\bwurstmeister\/kafka$/,
      variables: PLAIN_VARIABLES,
      createsTopics: true,
    },
  ],
  platforms: [
    {
      name: 'Strimzi',
      source: 'strimzi/strimzi-kafka-operator: KafkaConfiguration.java and examples/kafka',
      mark: /\bkafka\.strimzi\.io\//,
    },
    {
      name: 'Bitnami’s chart',
      source: 'bitnami/charts: values.yaml and templates in bitnami/kafka',
      mark: /\bhelm .{0,300}\bbitnami\w*\/kafka\b/,
      defines: /^(?!.*\s(?:-f|--values)\b).{0,80}\bhelm (?:install|upgrade) /,
    },
    {
      name: 'Koperator',
      source: 'banzaicloud/koperator: KafkaClusterSpec in api/v1beta1/kafkacluster_types.go',
      mark: /\bkafka\.banzaicloud\.io\//,
      defines: /\bkind\W{1,4}KafkaCluster\b/,
    },
    {
      name: 'Confluent for Kubernetes',
      source:
        'confluentinc/confluent-kubernetes-examples: scheduling/rackawareness and quickstart-deploy',
      mark: /\bplatform\.confluent\.io\/v/,
      hasDedicatedControllers: true,
      // The operator generates the brokers' files, and the source does not show with which values.
      defaults: () => ({ replicas: [1, 3], minIsr: [1, 2], unclean: [false] }),
    },
    {
      name: 'Amazon MSK',
      source:
        'https://docs.aws.amazon.com/msk/latest/developerguide/msk-default-configuration.html',
      mark: /\baws_msk_(?:cluster|configuration)|AWS::MSK::|arn:aws:kafka:|\bmsk-(?:apache-)?kafka-cluster|\bbroker_?node_?(?:group_?info|client_subnets)|\.kafka\.[\w-]{1,20}\.amazonaws\.com|\bkafka\.[mt]\d\w?\.\d{0,2}(?:small|x?large)\b/i,
      hasDedicatedControllers: true,
      hasZones: true,
      attachment: {
        cluster: /^resource "aws_msk_cluster"|AWS::MSK::Cluster\b/,
        reference: /configuration_?info/i,
      },
      defaults: ({ zones, isTiered }) => ({
        replicas: [zones >= 3 ? 3 : 2],
        minIsr: [zones >= 3 ? 2 : 1],
        // Tiered storage and Express brokers have their own defaults, of which this one is not confirmed.
        unclean: isTiered ? [false, true] : [true],
      }),
    },
  ],
  clients: [
    {
      name: 'Spring Cloud Stream',
      isJava: true,
      source:
        'spring-cloud/spring-cloud-stream: KafkaBinderConfigurationProperties and BindingUtils.createProducerConfigs',
      keys: /\bspring\.cloud\.stream\.(?:kafka\.(?!streams)|bindings\.)/,
      channel: /\.bindings\.(?![\w-]*(?:-in-\d|[iI]nput))([\w-]+)\./,
      inherits: /\bspring\.kafka\./,
      consumes: /\.bindings\.[\w.]*\b(?:in\.\d|input)/,
      precedence: [
        /\.kafka\.binder\.required\.acks$/,
        ...SPRING_BOOT_KEYS,
        propertiesIn(/\.kafka\.binder\.configuration/),
        propertiesIn(/\.kafka\.binder\.producer\.properties/),
        propertiesIn(/\.kafka\.(?:default|bindings\..+)\.producer\.configuration/),
      ],
      acks: ['1'],
      idempotence: true,
    },
    {
      name: 'Spring Kafka',
      isJava: true,
      source: 'spring-projects/spring-boot: KafkaProperties.buildProducerProperties',
      keys: /\bspring\.kafka\.(?:producer|template|properties)\./,
      precedence: SPRING_BOOT_KEYS,
      acks: JAVA_CLIENT.acks,
      idempotence: true,
    },
    {
      name: 'Quarkus (SmallRye)',
      isJava: true,
      source: 'smallrye/smallrye-reactive-messaging: the attribute acks of KafkaConnector',
      keys: /\bmp\.messaging\.outgoing\./,
      inherits: /\bmp\.messaging\.connector\.|^(?:%\w+\.)?kafka\.(?:acks|enable\.idempotence)$/,
      precedence: [
        propertiesIn(/^(?:%\w+\.)?kafka/),
        propertiesIn(/\.connector\.smallrye\.kafka/),
        propertiesIn(
          /\.outgoing\.(?!.+\.(?:kafka|producer|properties|config|configuration|required)\.(?:acks|enable)).+/,
        ),
      ],
      channel: /[._]outgoing[._]((?<=\.)[\w-]+|[A-Z\d]+)[._]/i,
      acks: ['1'],
      idempotence: true,
    },
    {
      name: 'Beats',
      source: 'Elastic’s reference of the Kafka output, on required_acks',
      keys: /^output\.kafka\.(?:hosts|required\.acks)/,
      acks: ['1'],
      idempotence: false,
    },
    {
      name: 'Sarama',
      source: 'IBM/sarama: NewConfig in config.go, and produce_request.go',
      mark: /\bsarama\b/,
      creates: /\bsarama\.New(?:Config\(|A?[sS]yncProducer\(.{1,80}, nil\))/,
      acks: ['1'],
      idempotence: false,
      constants: { NoResponse: '0', WaitForLocal: '1', WaitForAll: 'all' },
    },
    {
      name: 'kafka-go',
      source: 'segmentio/kafka-go: Writer in writer.go',
      mark: /\bkafka\w{0,2}\.(?:Writer\{|Require)/,
      creates: /\bkafka\w{0,2}\.Writer\{/,
      acks: ['0'],
      idempotence: false,
      constants: KAFKA_GO_ACKS,
    },
    {
      name: 'kafka-go NewWriter',
      source: 'segmentio/kafka-go: NewWriter in writer.go',
      mark: /\bkafka\w{0,2}\.WriterConfig\{/,
      creates: /\.WriterConfig\{/,
      acks: ['all'],
      idempotence: false,
      zeroIsUnset: 'RequiredAcks',
      constants: KAFKA_GO_ACKS,
    },
    {
      name: 'franz-go',
      source: 'twmb/franz-go: pkg/kgo/config.go',
      mark: /\bkgo\./,
      creates: /\bkgo\.NewClient\(/,
      acks: ['all'],
      idempotence: true,
      constants: { NoAck: '0', LeaderAck: '1', AllISRAcks: 'all' },
    },
    {
      name: 'librdkafka',
      source:
        'confluentinc/librdkafka: CONFIGURATION.md; the API reference of Confluent.Kafka.Acks',
      mark: /rd_?kafka|(?<!io\.)confluent[_.-]kafka|kafka-javascript|\bkafka\.ConfigMap|new ProducerConfig\b|\bProducerBuilder<|\bProducer\(\{\s*["']/i,
      creates:
        /\bnew ProducerConfig\b|\b(?:New|Serializing)?Producer\(|\bRD_KAFKA_PRODUCER|: &?(?:Future|Base)Producer =/,
      acks: ['all'],
      idempotence: false,
      takesProperties: true,
      constants: { None: '0', Leader: '1', All: 'all' },
    },
    {
      name: 'KafkaJS',
      source: 'tulios/kafkajs: docs/Producing.md',
      mark: /\bkafkajs\b|\bkafka\.producer\(|\bproducer\.send\(\{/,
      creates: /\.producer\(/,
      acks: ['all'],
      idempotence: false,
    },
    {
      name: 'kafka-python',
      source: 'dpkp/kafka-python: kafka/producer/kafka.py, and CHANGES.md on KIP-679 in 3.0',
      mark: /\bfrom kafka import|(?<!new )\bKafkaProducer\(\s*(?:\w+ ?=|\*\*|\))/,
      creates: /\bKafkaProducer\(/,
      acks: ['1', 'all'],
      idempotence: false,
    },
    JAVA_CLIENT,
  ],
};
