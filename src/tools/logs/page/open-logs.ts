import { inputsOf } from './folder';
import { logs } from './logs.svelte';
import t from '#texts/log-input';

/** Adds pasted texts, files and folders to the user's logs, and shows the page. */
export async function openLogs(items: readonly (File | FileSystemEntry | string)[]): Promise<void> {
  const inputs = await Promise.all(
    items.map(async (item) => (typeof item === 'string' ? [item] : await inputsOf(item))),
  ).catch(() => null);
  if (inputs !== null) return logs.add(inputs.flat());
  location.hash = '#/logs';
  logs.problem = () => t().folderFailed;
}
