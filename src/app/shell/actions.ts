import { paragraph } from '../../i18n/words';
import { isLiveSandbox } from '../features/sandbox/is-live-sandbox';
import type { RunContext } from '../run/context';
import { portableScenarioId } from '../run/portable-scenario';
import type { Session } from '../run/session.svelte';
import { copyToClipboard } from '../ui/clipboard';
import type { UiContext } from '../ui/context';
import { pageLanguage } from '../ui/language.svelte';
import { common } from '../ui/messages/common';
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
  const { isOwn = true, isEphemeral = false } = session.run ?? {};
  const url = new URL(isOwn ? hash : await portableHash(session, hash), location.href).href;
  const copied = await copyToClipboard(url);
  const embed = (): void => {
    toast.dismiss();
    dialogs.open({ kind: 'embed' });
  };
  notify(
    paragraph([
      copied ? t().linkCopied : t().copyLink(url),
      ...(isOwn && !isEphemeral ? [t().linkIsLocal] : []),
    ]),
    isOwn ? null : { label: t().embed, run: embed },
  );
}

/** A scenario's hash that works in any browser: a lesson that the user wrote travels inside it. */
async function portableHash(session: Session, hash: string): Promise<string> {
  const id = session.run?.scenarioId ?? null;
  if (id === null) return hash;
  return hash.replace(`/${id}/`, `/${await portableScenarioId(session, id)}/`);
}

/** Runs the sandbox that is open, or else a new one, which is not stored until the user acts. */
export async function openSandbox(context: RunContext): Promise<void> {
  const { session, player, commands, runs, notify } = context;
  const { run } = session;
  if (run !== null && isLiveSandbox(run)) {
    if (await runs.takeOver(run.runId)) player.goLive();
  } else {
    // Loaded here because it needs the models' definitions, which a lesson's first frame does not.
    const loaded = await import('../features/sandbox/new-sandbox').catch(() => null);
    if (loaded === null) {
      notify(common().chunkLoadFailed);
      return;
    }
    const { modelId, config, title } = loaded.newSandbox();
    await runs.startLive(modelId, config, { scenarioId: null, title, ephemeral: true });
  }
  if (commands.staysPaused) player.stop();
}

export function openVideoExport({ session, player }: RunContext, { dialogs }: UiContext): void {
  if (session.run === null) return;
  player.stop();
  dialogs.open({ kind: 'export' });
}

export function openPicture({ session, player }: RunContext, { dialogs }: UiContext): void {
  if (session.run === null) return;
  player.stop();
  dialogs.open({ kind: 'picture' });
}
