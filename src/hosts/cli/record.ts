import { existsSync } from 'node:fs';
import { comparisonHashOf, linkRouteOf } from '#documents/files/link-route';
import links from '#texts/links';
import { writeLesson } from '#documents/files/lesson-format';
import { outgoingLesson } from '#documents/files/outgoing';
import { readAs, type Source } from '#documents/files/read-file';
import { fileNameOf } from '#base/i18n/file-name';
import { documentOfPlaylist } from '#documents/migrations/talk-document';
import type { Scenario } from '#documents/lessons/scenario';
import { readTryPosition, TRY_LABEL } from '#base/input/try-position';
import { optionsOf } from '#documents/lessons/try-it/try-it';
import { upgradeLabel } from '#documents/migrations/renamed';
import { differs } from '#worker/links/checksum';
import { talkIdOf } from './export-subject';
import { checkProblems, inputOf, playablesIn, replay, type Playable } from './sources';
import {
  CliError,
  type Context,
  type ResolvedNames,
  type RunToRecord,
  type Subcommand,
  type TryToRecord,
} from './subcommand';

export const subcommand: Subcommand = {
  async help({ installation }) {
    const { OPTIONS_HELP } = await installation.loadRecorder();
    return `Records a video of each scenario, talk, run file, lesson file or link. Without a name, it records all
scenarios. A comparison is named by the end of its URL, such as kips/lost-record or versus/promotion.
A Try it is named by its link, or as LESSON/try or LESSON/try-VALUE-OPTION. Its video moves the slider from end to end.
Each video comes with subtitles (ID.vtt), chapters (ID.chapters.vtt, and ID.chapters.txt for video sites), ID.thumbnail.png, a poster and a transcript.
It needs Playwright, and Chrome, Edge or Chromium.

${OPTIONS_HELP}`;
  },

  async run(args, context) {
    const recorder = await context.installation.loadRecorder();
    return await recorder.record(args, (names) => resolveNames(names, context));
  },
};

type Subject = ResolvedNames['subjects'][number];

/** A whole scenario, lesson or run. `scenario` is null for a run. */
interface Whole {
  readonly subject: string | RunToRecord;
  readonly scenario: Scenario | null;
}

const idOf = (subject: Subject): string => (typeof subject === 'string' ? subject : subject.id);

export async function resolveNames(
  names: readonly string[],
  context: Context,
): Promise<ResolvedNames> {
  const subjects: Subject[] = [];
  const taken = new Set<string>();
  for (const name of names) {
    const builtIn = talkIdOf(name) ?? comparisonHashOf(name);
    if (builtIn !== null) {
      subjects.push(builtIn);
      continue;
    }
    const { base, tryAt, namedAt } = splitPosition(name);
    const input = await inputOf(base, context);
    const wholes: Whole[] = [];
    for (const playable of await playablesIn(input, context))
      wholes.push(await wholeOf(playable, taken, context));
    if (tryAt !== null) subjects.push(...wholes.map((whole) => namedTry(whole, tryAt, namedAt)));
    else if ('source' in input && input.source.kind === 'playlist')
      subjects.push(talkOf(input.source, taken));
    else subjects.push(...wholes.map(({ subject }) => subject));
  }
  return { subjects };
}

/** The position of a Try it at the end of a link or a name, and what names its lesson. */
function splitPosition(name: string): { base: string; tryAt: string | null; namedAt: string } {
  const route = linkRouteOf(name);
  const slash = name.lastIndexOf('/');
  const at = route === null ? name.slice(slash + 1) : (route.hash.split(/[/?]/)[3] ?? '');
  const label = upgradeLabel((route?.id ?? name.split('/').at(-2) ?? '').toLowerCase(), at);
  if (slash < 1 || readTryPosition(label) === null || existsSync(name))
    return { base: name, tryAt: null, namedAt: at };
  return { base: route === null ? name.slice(0, slash) : name, tryAt: label, namedAt: at };
}

/** A scenario becomes its id. The video of a run or a lesson is named after its file. */
async function wholeOf(playable: Playable, taken: Set<string>, context: Context): Promise<Whole> {
  if ('scenario' in playable) return { ...playable, subject: playable.scenario.id };
  const { source, link } = playable;
  if ('lesson' in playable && playable.isMarkdown)
    await checkProblems(playable, await replay(playable, context));
  if (link !== undefined && differs(await replay(playable, context), link)) {
    context.warn(`isrscope: ${links().differentResult}`);
  }
  const [kind, content] =
    'lesson' in playable
      ? (['lesson', playable.lesson] as const)
      : (['run', playable.run] as const);
  const file = {
    id: idOfFile(source, content.title, kind, taken),
    name: source.name,
    text: 'lesson' in playable ? writeLesson(outgoingLesson(playable.lesson)) : source.text,
    ...(link === undefined ? {} : { code: link.code }),
  };

  return 'lesson' in playable
    ? { subject: { ...file, isLesson: true }, scenario: playable.lesson }
    : { subject: file, scenario: null };
}

/** The suffix `kind` keeps the video from replacing that of a scenario with the same name. */
function idOfFile({ name }: Source, title: string, kind: string, taken: Set<string>): string {
  const stem = name?.replace(/(\.isrscope|\.lesson|\.playlist)?\.\w+$/, '') ?? title;
  let id = fileNameOf(stem, kind);
  // Nor may the transcript, ID.md, replace the lesson itself.
  const isTaken = (): boolean => taken.has(id) || `${id}.md` === name?.toLowerCase();
  for (let count = 2; isTaken(); count += 1) id = fileNameOf(stem, `${count}.${kind}`);
  taken.add(id);
  return id;
}

/** Null unless the label is a position of the lesson's Try it. Positions that differ only in the slider share a video. */
function tryOf({ subject, scenario }: Whole, tryAt: string): TryToRecord | null {
  const position = readTryPosition(tryAt);
  const tryIt = scenario?.tryIt;
  if (position === null || tryIt === undefined) return null;
  const option = position.option ?? tryIt.switch?.start ?? optionsOf(tryIt)[0] ?? null;
  const id = `${idOf(subject)}.${TRY_LABEL}${option === null ? '' : `-${option}`}`;
  return { id, lesson: subject, tryAt };
}

/** A lesson without a Try it can have an ordinary step with such a label. */
function namedTry(whole: Whole, label: string, namedAt: string): Subject {
  const { subject, scenario } = whole;
  const found = tryOf(whole, label);
  if (found !== null) return { ...found, namedAt };
  if (scenario?.start.label === label || scenario?.steps.some(({ beat }) => beat?.label === label))
    return subject;
  throw new CliError(`“${idOf(subject)}” has no Try it. Leave out “/${label}” to record its run.`);
}

function talkOf(source: Source, taken: Set<string>): RunToRecord {
  const playlist = readAs('playlist', source);
  const text = writeLesson(outgoingLesson(documentOfPlaylist(playlist)));
  const id = idOfFile(source, playlist.title, 'playlist', taken);
  return { id, name: null, text, isLesson: true };
}
