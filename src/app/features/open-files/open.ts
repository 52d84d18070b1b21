import type { RunContext } from '../../run/context';
import type { Input } from '../../ui/file-opener';
import { readerNotLoaded } from './reader-not-loaded';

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
