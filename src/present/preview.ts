import { tryLabel } from '#input/try-position';
import type { PlaylistSlide } from '#lessons/playlist';
import type { QuestionInfo } from '#worker/protocol/index';
import { tryItOf } from '#worker/protocol/run-kind';
import type { Moment } from '#app/run/moment';
import { Moments } from '#app/run/moments';
import type { Session } from '#app/run/session.svelte.ts';
import t from '#texts/present';
import type { Presentation } from './presentation.svelte';
import { stopsOf } from '#cues/stops';

/** What the presenter sees of the next step. */
export type Preview = { readonly name: string } & (
  | { readonly slide: PlaylistSlide }
  | {
      readonly scenarioId: string | null;
      readonly moment: Moment;
      readonly caption: string;
      /** The one that is asked on the way there. */
      readonly question: QuestionInfo | null;
    }
);

/** Null after the last step. Rejects if the step cannot be opened. It reads all reactive state before it first waits. */
export async function previewOf(
  { navigation, lookahead }: Presentation,
  session: Session,
): Promise<Preview | null> {
  const { run: open } = session;
  const { nextStep } = navigation;
  const stop = await navigation.tryStopFrom(1);
  const next =
    stop === null
      ? nextStep
      : { name: t().moveSlider, scenarioId: open?.scenarioId ?? '', beat: tryLabel(stop) };
  if (next === null || 'slide' in next) return next;
  const run = 'frame' in next ? open : await lookahead.runOf(next);
  const stops = stopsOf(run);
  const at = stops.findIndex(({ asks, frame, step }) =>
    'frame' in next
      ? asks === null && frame === next.frame
      : tryItOf(run) !== null || step?.label === next.beat,
  );
  const step = stops[at];
  if (run === null || step === undefined) throw new Error('The next step does not exist.');
  const moment = await new Moments(session, run.runId).at(step.frame);
  const caption = step.step?.text ?? (moment.frame.summary ?? moment.frame).sentence;
  return { name: next.name, scenarioId: run.scenarioId, moment, caption, question: step.answers };
}
