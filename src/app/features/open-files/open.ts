import type { RunContext } from '../../run/context';
import { readerNotLoaded, type Input } from './input';

/** What a file picker offers. The reader goes by a file's content, not by its name. */
export const ACCEPTED_FILES = '.json,.jsonc,.txt,application/json';

/** Opens files or pasted text of any kind. Every entry point calls this; it loads the reader on first use. */
export async function openFiles(
  inputs: readonly Input[],
  context: RunContext,
  beforeOpen: () => void = () => undefined,
): Promise<void> {
  const reader = await import('./open-input').catch(() => null);
  if (reader !== null) await reader.openInputs(inputs, context, beforeOpen);
  else context.session.failure = readerNotLoaded();
}
