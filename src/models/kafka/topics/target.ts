import type { PartitionIndex } from '../../../core/ids';
import type { Command } from '../../../core/command';
import { phrasesOf } from '../../../i18n/phrases';
import type { Target } from '../../common/target';
import { kafkaRejections } from '../messages/kafka-rejections';
import { notApplicable } from '../rules/command-guards';
import type { Sim } from '../sim';
import type { TopicLayout } from './layout';

const reasons = phrasesOf(kafkaRejections);

export type TargetedCommand = Command & Target;

/** Whether the run has what the command names. If not, this emits the rejection. */
export function hasKnownTarget(sim: Sim, { type, topic, partition }: TargetedCommand): boolean {
  if (topic === undefined && partition === undefined) return true;
  const { topics } = sim.state.layout;
  const found = topic === undefined ? topics[0] : topics.find(({ name }) => name === topic);
  if (found?.partitions[partition ?? 0] !== undefined) return true;
  notApplicable(sim, type, reasons.noPartition(`${found?.name ?? topic ?? ''}-${partition ?? 0}`));
  return false;
}

export function targetTopic({ state }: Pick<Sim, 'state'>, { topic }: Target): TopicLayout {
  const found = state.layout.topics.find(({ name }) => name === (topic ?? name));
  if (found === undefined) throw new Error(`there is no topic ${topic ?? ''}`);
  return found;
}

export function targetPartition(sim: Pick<Sim, 'state'>, target: Target): PartitionIndex {
  return targetTopic(sim, target).partitions[target.partition ?? 0] ?? 0;
}

/** One partition, those of one topic, or all. */
export function targetPartitions(sim: Sim, target: Target): readonly PartitionIndex[] {
  if (target.partition !== undefined) return [targetPartition(sim, target)];
  if (target.topic !== undefined) return targetTopic(sim, target).partitions;
  return sim.state.layout.partitions.map((_, index) => index);
}
