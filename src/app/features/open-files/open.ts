import type { RunContext } from '../../run/context';
import { openFiles as t } from './messages/open-files';

/** What a file picker offers. The reader goes by a file's content, not by its name. */
export const ACCEPTED_FILES = '.json,.jsonc,.txt,application/json';

/** Opens files or pasted text of any kind. Every entry point calls this; it loads the reader on first use. */
export async function openFiles(
  inputs: readonly (File | string)[],
  context: RunContext,
  beforeOpen: () => void = () => undefined,
): Promise<void> {
  const reader = await import('./open-input').catch(() => null);
  if (reader !== null) await reader.openInputs(inputs, context, beforeOpen);
  else
    context.session.failure = {
      kind: 'not-found',
      field: null,
      reason: t().notLoaded,
      sentence: t().notLoaded,
      advice: '',
    };
}
