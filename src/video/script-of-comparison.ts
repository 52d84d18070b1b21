import { isShareCode } from '#input/share-code';
import { paragraph, series } from '#i18n/words';
import type {
  ComparisonInfo,
  ComparisonSource,
  FrameSentence,
  StepInfo,
} from '#worker/protocol/index';
import type { Session } from '#app/run/session.svelte.ts';
import { ComparedMoments } from '#app/features/compare/compared-moments';
import { captionAt, stopsOf, verdictText } from '#app/features/compare/layout/caption';
import { closingLink } from './closing-link';
import type { VideoScript } from './layout/script';
import { IMPORTANCE } from '#engine/importance';

/** The name of a comparison's video, without an extension. */
export function comparisonFileName(source: ComparisonSource): string {
  const parts =
    'id' in source
      ? [source.kind, source.id]
      : [
          source.run,
          ...('other' in source
            ? [source.other]
            : 'step' in source
              ? [source.step]
              : Object.entries(source.changes).flat()),
        ];
  // A share code is too long for a file name, so its digest stands for it.
  return parts
    .map((part) => (isShareCode(part) ? `shared-${part.slice(-8)}` : part))
    .join('-')
    .replaceAll(/[^\w.-]+/g, '-');
}

/** The video script of a comparison, whose frames are its instants. Throws if the worker rejects a request. */
export async function scriptOfComparison(
  session: Session,
  source: ComparisonSource,
  info: ComparisonInfo,
): Promise<VideoScript> {
  const moments = new ComparedMoments(session, { source, info }, 1);
  const frames: FrameSentence[] = [];
  const durations: number[] = [];
  for (let index = 0; index < info.instants; index += 1) {
    const { sides, sentences, elapsedMs } = await moments.at(index);
    const { commandNumber, event, view, startMs } = sides[1].frame;
    const sentence = paragraph([...new Set(sentences)]);
    frames.push({
      index,
      commandNumber,
      nowMs: elapsedMs ?? view.nowMs - startMs,
      kind: event.type,
      // Every step of a comparison has its own text, so no instant is chosen over another.
      importance: IMPORTANCE.idle,
      sentence,
      error: null,
    });
    durations.push((await moments.instant(index)).durationMs);
  }
  return {
    ...closingLink('id' in source ? `#/${source.kind}/${source.id}` : undefined),
    // An authored summary gives the story away, so it waits for the closing card.
    problem: info.verdict?.harm[0] ?? '',
    scenario: {
      id: comparisonFileName(source),
      number: '',
      title: info.title,
      summary: verdictText(info) ?? info.kip?.summary ?? captionAt(info, info.opensAt).text,
    },
    modelTitle: series(info.sides.map(({ name }) => name)),
    frames,
    durations,
    steps: stepsOf(info, frames),
    questions: [],
    faults: [],
  };
}

/** A step's text is shown from its first motion, so each difference gets a step of one instant and is not given away. */
function stepsOf(info: ComparisonInfo, frames: readonly FrameSentence[]): readonly StepInfo[] {
  const ends = [...stopsOf(info), ...info.differences.map(({ at }) => Math.max(0, at - 1))];
  return [...new Set(ends)]
    .sort((a, b) => a - b)
    .map((frame, step, all) => {
      const { lead, text: caption } = captionAt(info, frame);
      const text = (frame === info.instants - 1 ? verdictText(info) : null) ?? caption;
      return {
        label: String(frame),
        name: lead || text,
        mark: 'clock',
        commandNumber: step,
        firstFrame: (all[step - 1] ?? -1) + 1,
        frame,
        nowMs: frames[frame]?.nowMs ?? 0,
        text: text || lead,
      };
    });
}
