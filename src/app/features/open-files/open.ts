import type { RunContext } from '../../run/context';
import type { Input } from '../../ui/file-opener';
import { openFiles as t } from './messages/open-files';

/** Opens files or pasted text of any kind. Every entry point calls this; it loads the reader on first use. */
export async function openFiles(
  inputs: readonly Input[],
  context: RunContext,
  beforeOpen: () => void = () => undefined,
): Promise<void> {
  const reader = await import('./open-input').catch(() => null);
  if (reader !== null) return reader.openInputs(inputs, context, beforeOpen);
  const reason = t().notLoaded;
  context.session.failure = {
    kind: 'not-found',
    field: null,
    reason,
    sentence: reason,
    advice: '',
  };
}
