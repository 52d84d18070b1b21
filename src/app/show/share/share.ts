import { isTalkId } from '#content/talks/ids';
import type { FrameIndex } from '#base/ids';
import { translated } from '#base/i18n/texts';
import { isShareCode } from '#base/input/share-code';
import { tryLabelAt } from '#base/input/try-position';
import { isOwnLessonId, isUserLessonId } from '#documents/lessons/user-lesson';
import type { RunContext } from '../../run/context';
import type { UiContext } from '../../ui/context';
import type { ContentRoute } from '../../ui/routes/content-route';
import { scenarioHash, withDisplay } from '../../ui/routes/route';
import { editing } from '../../write/editor/editing.svelte';
import { articleOf } from './article-link';
import { portableComparison } from './portable-comparison';
import t from '#texts/share';
import { isOwn, tryItOf } from '#worker/protocol/run-kind';

/**
 * Copies a link to the current frame that works in any browser, or offers a file if the run is too large. A built-in
 * scenario is shared by its article, which has a preview for chats and forwards to the frame.
 */
export async function shareRun(context: RunContext, ui: UiContext): Promise<void> {
  const { session, player, diagram, runs, notify } = context;
  // A live run has been computed beyond the playhead, and pausing trims it.
  if (!player.isPaused) player.stop();
  await session.settled();
  if (isUserLessonId(session.run?.scenarioId ?? '')) {
    const { whyUnsendable } = await translated(import('./outgoing'));
    const unsendable = await whyUnsendable(session, () => ({ runId: session.run?.runId ?? '' }));
    if (unsendable !== null) {
      ui.dialogs.open({ kind: 'unsendable', ...unsendable });
      return;
    }
  }
  const { run } = session;
  if (run === null) return;
  const { runId, modelId, scenarioId } = run;
  const tryIt = tryItOf(run);
  // An author's playhead is wherever the last edit was, also after Done, and usually past the questions.
  const playhead = Math.min(Math.ceil(session.wanted), session.lastFrame);
  const isAuthor = !isOwn(run) && isOwnLessonId(scenarioId ?? '');
  const skipsQuestion = isAuthor && run.questions.some(({ askedAt }) => askedAt < playhead);
  const opensAtStart = tryIt === null && (skipsQuestion || editing.lessonOf(run) !== null);
  const frame = opensAtStart ? 0 : playhead;
  await session.attempt(async () => {
    const shared = tryIt === null ? { id: runId, frame } : { id: scenarioId ?? '', frame: null };
    const { id } = await session.request({ type: 'portableId', ...shared });
    if (id === null) {
      // A lesson's own file has the speaker's notes, so the audience gets the HTML file.
      notify(isOwn(run) ? t().runTooLarge : t().lessonTooLarge, {
        label: t().saveAsFile,
        run: () => {
          ui.toast.dismiss();
          if (isOwn(run)) runs.exportRun(runId);
          else ui.dialogs.open({ kind: 'export', format: 'html' });
        },
      });
      return;
    }
    const tryAt = tryIt === null ? null : tryLabelAt(tryIt, frame);
    const linkTo = (scenarioId: string): string =>
      withDisplay(linkOf({ modelId, scenarioId }, tryAt, frame), diagram.display);
    const noted =
      isOwn(run) || !isShareCode(id)
        ? { id }
        : await session.request({ type: 'portableId', ...shared, withNotes: true });
    const { copyLink, offerNotes } = await translated(import('./copy-link'));
    if (noted.id === id)
      await copyLink(context, ui, { link: linkTo(id), canEmbed: true, opensAtStart });
    else offerNotes(ui, linkTo(id), noted.id === null ? null : linkTo(noted.id));
  });
}

function linkOf(
  scenario: { modelId: string; scenarioId: string },
  tryAt: string | null,
  frame: FrameIndex,
): string {
  // A share code holds its own frame.
  if (isShareCode(scenario.scenarioId)) return scenarioHash({ ...scenario, at: tryAt });
  if (isTalkId(scenario.scenarioId)) return scenarioHash({ ...scenario, at: frame });
  return `${articleOf(scenario)}#${tryAt ?? frame}`;
}

/** Copies a link to a comparison, which carries the user's runs and lessons in it. */
export async function shareComparison(
  context: RunContext,
  ui: UiContext,
  route: ContentRoute,
): Promise<void> {
  const { session, notify } = context;
  const isShared = await session.attempt(async () => {
    const link = await portableComparison(session, route);
    if (link === null) notify(t().comparisonTooLarge);
    else {
      const { copyLink } = await translated(import('./copy-link'));
      await copyLink(context, ui, { link, canEmbed: false });
    }
  });
  // The page of a comparison has no banner for the failure.
  if (isShared) return;
  const { reason = '', mistake } = session.failure ?? {};
  if (mistake === undefined) notify(reason);
  else {
    session.failure = null;
    ui.dialogs.open({ kind: 'unsendable', reason, mistake });
  }
}
