/**
 * The settings that `base` names in a Markdown lesson. They never change, so when a default changes, every base here
 * gets the old value.
 */
import type { ClusterConfig } from '#sim/core/model';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import { miniKafkaBasics } from '#sim/models/minikafka/basics';
import { SETTINGS_UP_TO_0_6 } from './config';

/** A document names no version, so a whole `config` in its front matter is read as in the first release with Markdown. */
export const MARKDOWN_VERSION = 5;

export interface Base {
  readonly name: string;
  readonly modelId: string;
  readonly config: ClusterConfig;
  /** The version of a lesson file in which `kafka: VERSION` means what it means with this base. */
  readonly version: number;
}

/** The first base of a model is that of a document which names none, and new documents are written with it. */
export const BASES: readonly Base[] = [
  { name: 'kafka/4', modelId: 'kafka', version: 7, config: kafkaCluster() },
  { name: 'kafka/3', modelId: 'kafka', version: 6, config: kafkaCluster() },
  {
    name: 'kafka/2',
    modelId: 'kafka',
    version: 6,
    config: kafkaCluster({ kafka: { exactLogStart: false } }),
  },
  {
    name: 'kafka/1',
    modelId: 'kafka',
    version: 6,
    config: kafkaCluster({ kafka: SETTINGS_UP_TO_0_6 }),
  },
  { name: 'minikafka/1', modelId: 'minikafka', version: 6, config: miniKafkaBasics.defaultConfig },
];
