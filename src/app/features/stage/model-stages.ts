import { Chunk } from '../../ui/chunk.svelte';

type StageChunk = Chunk<typeof import('./KafkaStage.svelte')>;

/** The stage of each model, by model id. */
const STAGES: Readonly<Record<string, StageChunk>> = {
  kafka: new Chunk(() => import('./KafkaStage.svelte')),
  minikafka: new Chunk(() => import('./MiniKafkaStage.svelte')),
};

export function stageOf(modelId: string): StageChunk {
  const stage = STAGES[modelId];
  if (stage === undefined) throw new Error(`The model "${modelId}" has no stage`);
  return stage;
}
