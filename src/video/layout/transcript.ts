import t from '#texts/video-captions';
import type { Ms } from '#core/ids';
import { isolate, oneLine } from '#i18n/user-text';
import { milliseconds } from '#i18n/words';
import { letterOf } from '#cues/stops';
import { asMarkdown } from './file-text';
import { videoMs } from './frames';
import { subtitleOf } from './reading';
import type { Caption, VideoScript, Shot } from './script';

/**
 * The transcript in Markdown: each step with its time, frame sentences, narration and questions. For a shortened
 * video, it covers only what is shown. With `startMs`, it is a section of a joined video's transcript, and its times
 * count from that video's start.
 */
export function transcriptOf(script: VideoScript, shots: readonly Shot[], startMs?: Ms): string {
  const { scenario, modelTitle, parts } = script;
  const title = `${scenario.number} ${asMarkdown(isolate(scenario.title))}`.trim();
  const stepHeading = startMs === undefined ? '##' : '###';
  const lines = [
    startMs === undefined ? `# ${title}` : `## ${title} (${clock(startMs)})`,
    '',
    t().transcriptSummary(asMarkdown(modelTitle), asMarkdown(scenario.summary)),
  ];
  const firstFrame =
    shots[0]?.words.kind === 'card' || (shots[0]?.frame === 0 && shots[0].cue === 0)
      ? -1
      : (shots[0]?.frame ?? 0);
  let nowMs = startMs ?? 0;
  let chapter: string | undefined;
  let asked: Caption | undefined;
  for (const [cue, own] of Map.groupBy(shots, (shot) =>
    shot.line?.id === 'closing' ? -1 : shot.cue,
  )) {
    const part = parts[cue];
    if (own[0]?.chapter !== chapter) {
      chapter = own[0]?.chapter;
      lines.push('', `${stepHeading} ${asMarkdown(isolate(chapter ?? ''))} (${clock(nowMs)})`);
    }
    nowMs += videoMs(own);
    // A clip opens on the frame before its first.
    const [from, to] = [cue === shots[0]?.cue ? firstFrame : -1, own.at(-1)?.frame ?? 0];
    lines.push('');
    for (const { index, nowMs: atMs, sentence } of part?.events ?? []) {
      const row = asMarkdown(oneLine(sentence));
      if (from < index && index <= Math.min(to, part?.frame ?? 0))
        lines.push(`- ${script.isSweep ? row : t().frame(index, milliseconds(atMs), row)}`);
    }
    for (const words of new Set(own.map((shot) => shot.words))) {
      if (subtitleOf(words) === null || (words.kind === 'question' && words.left !== null))
        continue;
      lines.push('', ...paragraphsOf(words, asked));
      if (words.kind === 'question') asked = words;
    }
  }
  return `${lines.join('\n').replace(/\n{3,}/g, '\n\n')}\n`;
}

/** `asked` is the last question. */
function paragraphsOf(words: Caption, asked: Caption | undefined): readonly string[] {
  if (words.kind === 'question') {
    const { ask, choices } = words.question;
    const list = choices.map(({ label }, at) => `- ${letterOf(at)}: ${asMarkdown(label)}`);
    return [t().question(asMarkdown(ask)), '', ...list];
  }
  const text = 'text' in words ? asMarkdown(words.text) : '';
  if (words.kind !== 'text' || words.letter === null || asked?.kind !== 'question') return [text];
  const { choices, right } = asked.question;
  return [t().transcriptAnswer(words.letter, asMarkdown(choices[right]?.label ?? '')), '', text];
}

/** A video time in minutes and seconds. */
export function clock(ms: Ms): string {
  const seconds = Math.floor(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
