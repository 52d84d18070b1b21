import { paragraph } from '../../i18n/words';
import { modelOf } from '../../models/index';
import { sandboxBar } from '../features/sandbox/messages/sandbox-bar';
import type { RunContext } from '../run/context';
import { copyToClipboard } from '../ui/clipboard';
import type { UiContext } from '../ui/context';
import { pageLanguage } from '../ui/language.svelte';
import { shell as t } from './messages/shell';

/** Switches to the other language. The run, the frame and whatever is open stay as they are. */
export async function switchLanguage({ session, notify }: RunContext): Promise<void> {
  const next = pageLanguage.current === 'en' ? 'zh' : 'en';
  try {
    await pageLanguage.show(next);
  } catch {
    notify(t().languageNotLoaded);
    return;
  }
  pageLanguage.save();
  await session.changeLanguage(next);
}

/** Copies the URL of a frame, or shows it if the browser denies access to the clipboard. */
export async function share(
  { session, notify }: RunContext,
  { toast, dialogs }: UiContext,
  hash: string,
): Promise<void> {
  // Other browsers do not have the user's own runs, so only a scenario can be embedded.
  const isOwn = session.run?.isOwn ?? true;
  const url = new URL(hash, location.href).href;
  const copied = await copyToClipboard(url);
  const embed = (): void => {
    toast.dismiss();
    dialogs.open({ kind: 'embed' });
  };
  notify(
    paragraph([copied ? t().linkCopied : t().copyLink(url), ...(isOwn ? [t().linkIsLocal] : [])]),
    isOwn ? null : { label: t().embed, run: embed },
  );
}

/** Opens the user's newest run that started empty, or starts one with the Kafka model. */
export async function openSandbox({ session, runs }: RunContext): Promise<void> {
  // The home page has not loaded the list of runs.
  if (session.catalogue === null) await session.refreshCatalogue();
  const { run, catalogue } = session;
  if (catalogue === null) return;
  const newest = catalogue.runs.find(
    ({ scenarioId, problem }) => scenarioId === null && problem === null,
  );
  if (run?.scenarioId === null) runs.openRun(run.runId, session.index);
  else if (newest !== undefined) runs.openRun(newest.runId);
  else {
    const { id, name, defaultConfig } = modelOf('kafka');
    runs.create(id, defaultConfig, { scenarioId: null, title: sandboxBar().newRunTitle(name) });
  }
}

export function openVideoExport({ session, player }: RunContext, { dialogs }: UiContext): void {
  if (session.run === null) return;
  player.stop();
  dialogs.open({ kind: 'export' });
}
