import { modelOf } from '../../../models';
import { Chunk } from '../../ui/chunk.svelte';

type StageChunk = Chunk<typeof import('./KafkaStage.svelte')>;

const withController: StageChunk = new Chunk(() => import('./KafkaStage.svelte'));
const withoutController: StageChunk = new Chunk(() => import('./MiniKafkaStage.svelte'));

/** The stage that suits a model's capabilities. */
export function stageOf(modelId: string): StageChunk {
  return modelOf(modelId).capabilities.controller ? withController : withoutController;
}
