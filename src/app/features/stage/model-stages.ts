type Fetched = typeof import('./KafkaStage.svelte');

/** Asking the browser again takes a task, in which an empty stage would be painted. */
const fetched = new Map<boolean, Fetched>();

/** The stage of a model, with or without a controller: a program of its own. Rejects when it cannot be fetched. */
export async function stageOf({ hasController }: { hasController: boolean }): Promise<Fetched> {
  const stage =
    fetched.get(hasController) ??
    (hasController ? await import('./KafkaStage.svelte') : await import('./MiniKafkaStage.svelte'));
  fetched.set(hasController, stage);
  return stage;
}
