/** Records scenarios, files, comparisons and talks: the page paints each video frame that differs from the last. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chunk } from 'es-toolkit';
import type { ResolvedNames } from '#hosts/cli/subcommand';
import { textSlide } from '#documents/lessons/slide';
import { linkProblem } from '#documents/files/slide-link';
import { loadLanguage } from '#base/i18n/load';
import { choose } from '#base/i18n/texts';
import { siteUrlOf } from '#hosts/site/document';
import type { ScenarioSummary } from '#worker/protocol/index';
import { linesOf } from '#app/show/video/layout/captions';
import { cardOf } from '#app/show/video/layout/cards';
import { beginningOf, framesIn, stillsOf, type VideoStill } from '#app/show/video/layout/frames';
import { missedLength } from '#app/show/video/layout/length';
import { companionsOf, joinedTextsOf, type JoinedPart } from '#app/show/video/layout/plan';
import { isClip, shotsOfClip } from '#app/show/video/layout/range';
import type { VideoScript } from '#app/show/video/layout/script';
import video from '#texts/video';
import videoCaptions from '#texts/video-captions';
import { opensElsewhere, publicUrlOf } from '#base/input/link-reach';
import { checkFolder } from './folder';
import { publish } from './gallery';
import { joinVideos } from './join';
import type { RecordOptions } from './options';
import { progressOf } from './progress';
import { prepareSpeech, scriptText, type SpeechJob } from './speech/narration';
import { soundtrackOf, type Speech } from './speech/soundtrack';
import { openStage, type Site, type Stage } from './stage';
import { writeVideoFile, writeWhole } from './video-file';

/** A call to the page costs as much as painting a frame. */
const STILLS_PER_CALL = 16;
const JOINED_ID = 'course';

type Subject = ResolvedNames['subjects'][number];
type Listed = Pick<ScenarioSummary, 'id' | 'number' | 'modelId'>;
type Part = JoinedPart & { readonly id: string; readonly file: string };

interface Job extends SpeechJob {
  stage: Stage;
  /** The ids of all scenarios' videos, in the gallery's order. */
  readonly order: readonly string[];
}

/** Records one video after the other. Throws with the scenario and the frame when one fails. */
export async function recordScenarios(
  site: Site,
  options: RecordOptions,
  names: ResolvedNames,
  signal: AbortSignal,
): Promise<void> {
  choose(await loadLanguage(options.lang));
  if (options.link !== undefined && linkProblem(options.link) !== null)
    throw new Error('--link is too long for a QR code; use a shorter URL');
  if (options.link !== undefined && !opensElsewhere(options.link))
    console.warn('record: --link opens only on this computer, so viewers cannot follow it.');
  const stage = await openStage(site, options);
  const all = await stage.scenarios();
  const order = all.map(({ id }) => id + options.suffix);
  const subjects = subjectsOf(all, options, names);
  const workDir = mkdtempSync(join(tmpdir(), 'isrscope-record-'));
  const job: Job = { site, options, signal, workDir, stage, order };
  try {
    if (!options.script) checkFolder(options, await idsOf(job, subjects));
    const videos = [];
    for (const subject of options.script || options.hasSound ? subjects : []) {
      const { id, shots } = await openSubject(job, subject);
      const namedAt =
        typeof subject !== 'string' && 'tryAt' in subject ? subject.namedAt : undefined;
      videos.push({ id, lines: linesOf(shots), namedAt });
    }
    if (options.script) {
      console.log(scriptText(videos, options.voice !== undefined));
      return;
    }
    const speeches = options.hasSound ? await prepareSpeech(job, videos) : [];
    mkdirSync(options.out, { recursive: true });
    const parts: Part[] = [];
    const hints = new Set<string>();
    for (const [at, subject] of subjects.entries()) {
      // A page keeps what it has shown, so a new one for each video keeps the memory level.
      if (subjects.length > 1) {
        await job.stage.close();
        job.stage = await openStage(site, options);
      }
      const place = subjects.length === 1 ? '' : ` (${at + 1} of ${subjects.length})`;
      const part = await recordOne(job, subject, speeches[at], place);
      if (options.join) parts.push(part);
      const { link, parts: shown } = part.script;
      if (link === undefined && !isClip(options.clip) && shown.at(-1)?.words.kind !== 'card')
        hints.add(NO_LINK);
      for (const hint of part.hints) hints.add(hint);
    }
    if (options.join) await joinParts(job, parts);
    for (const hint of hints) console.log(hint);
  } finally {
    rmSync(workDir, { recursive: true, force: true });
  }
}

/** The ids of the videos that will be written. A talk or a comparison tells its id only once it is open. */
async function idsOf(job: Job, subjects: readonly Subject[]): Promise<readonly string[]> {
  const { suffix, join: isJoined } = job.options;
  const ids = isJoined ? [JOINED_ID] : [];
  for (const subject of subjects) {
    if (typeof subject !== 'string') ids.push(subject.id);
    else if (job.order.includes(subject + suffix)) ids.push(subject);
    else ids.push((await openSubject(job, subject)).id);
  }
  return ids.map((id) => id + suffix);
}

const NO_LINK = 'For a link with a QR code on the closing card, add --link URL or set SITE_URL.';

/** The catalogue's scenarios come first, in its order. */
function subjectsOf(
  all: readonly Listed[],
  options: RecordOptions,
  { subjects }: ResolvedNames,
): readonly Subject[] {
  const scenarios = all.map(({ id }) => id).filter((id) => subjects.includes(id));
  const others = subjects.filter((one) => typeof one !== 'string' || !scenarios.includes(one));
  if (others.length > 0 && scenarios.length === 0) return others;
  return [...scenariosOf(all, { ...options, scenarios }), ...others];
}

/** The ids of the named scenarios, or of all if none is named, in the catalogue's order. Throws for an unknown name. */
export function scenariosOf(all: readonly Listed[], { scenarios, model, course }: RecordOptions) {
  const ids = all.map(({ id }) => id);
  const unknown = scenarios.find((name) => !ids.includes(name));
  if (unknown !== undefined)
    throw new Error(`unknown scenario “${unknown}”; choose one of ${ids.join(', ')}`);
  // Only a lesson of the course has a number.
  return all
    .filter(({ number }) => !course || number !== '')
    .filter(({ modelId }) => model === null || modelId === model)
    .map(({ id }) => id)
    .filter((id) => scenarios.length === 0 || scenarios.includes(id));
}

/** Opens a subject on the stage, and returns its id, its shots and its script. */
async function openSubject({ stage, options, signal }: Job, subject: Subject, speech?: Speech) {
  signal.throwIfAborted();
  const siteUrl = siteUrlOf(process.env['SITE_URL']);
  const opened = await (typeof subject === 'string'
    ? stage.open(subject)
    : 'tryAt' in subject
      ? stage.open(subject.lesson, subject.tryAt)
      : stage.open(subject.code ?? subject));
  const link =
    options.link ??
    (siteUrl === null ? opened.link : (publicUrlOf(siteUrl, opened.path) ?? undefined));
  const script = { ...opened, link };
  const id = typeof subject === 'string' ? script.scenario.id : subject.id;
  return { id, script, shots: shotsOf(script, options, speech) };
}

/** Throws if a clip's steps are unknown or in the wrong order. */
function shotsOf(script: VideoScript, options: RecordOptions, speech: Speech | undefined) {
  const { clip } = options;
  if (script.isSweep && (clip.from ?? clip.to))
    throw new Error('a Try it has no steps, so --from and --to do not apply to it');
  const shots = shotsOfClip(script, clip, { ...options, speech });
  if (shots.length > 0) return shots;
  const labels = new Set(script.parts.flatMap(({ label }) => (label ? `“${label}”` : [])));
  const order = [...labels].join(', ');
  throw new Error(`--from and --to name steps of ${script.scenario.id} in this order: ${order}`);
}

async function recordOne(job: Job, subject: Subject, speech: Speech | undefined, place: string) {
  const { stage, options } = job;
  const { script, ...whole } = await openSubject(job, subject, speech);
  const shots = beginningOf(whole.shots, options.seconds * 1_000);
  const id = whole.id + options.suffix;
  const { lengthMs } = options;
  const nearest = missedLength(whole.shots, lengthMs);
  const missed = nearest === null ? [] : [video().lengthMissed((lengthMs ?? 0) / 1_000, nearest)];
  for (const warning of [...script.warnings, ...missed]) console.warn(`record: ${id}: ${warning}`);
  const file = join(options.out, `${id}.${options.format}`);
  const stills = stillsOf(shots, options.fps);
  const frames = framesIn(stills);
  const progress = progressOf(id + place, frames);
  const sound = speech && soundtrackOf(shots, speech, options.fps);
  const written = await writeVideoFile<VideoStill[]>(
    { ...job, file, frames, sound },
    async (add) => {
      let done = 0;
      for (const batch of chunk(stills, STILLS_PER_CALL)) {
        progress.at(done);
        await add(batch, framesIn(batch));
        done += framesIn(batch);
      }
    },
  ).catch((cause: unknown) => {
    throw new Error(`${id}: ${(cause as Error).message}`, { cause });
  });
  progress.done(`${written.summary}, ${stills.length} frames drawn`);
  const about = { ...script.scenario, id, modelTitle: script.modelTitle };
  publish(options, about, await companionsOf(script, shots, stage.picture), job.order);
  return { ...written, id, file, script, shots };
}

async function joinParts(job: Job, parts: readonly Part[]) {
  const { stage, options } = job;
  const id = JOINED_ID + options.suffix;
  const title = videoCaptions().courseTitle;
  const words = cardOf(textSlide('title', title, []));
  const thumbnail = await stage.picture({ cue: -1, position: 0, words });
  // An MP4's index stays in memory until the end, and takes less than the page frees.
  await stage.close();
  const seconds = parts.reduce((sum, { ms }) => sum + ms / 1_000, 0);
  const frames = Math.round(seconds * options.fps);
  const progress = progressOf(id, frames);
  const files = parts.map(({ file }) => file);
  const bytes = await writeWhole(join(options.out, `${id}.${options.format}`), (sink) =>
    joinVideos(files, { ...options, frames }, sink, (copied) => {
      job.signal.throwIfAborted();
      progress.at(copied);
    }),
  );
  progress.done(`${seconds.toFixed(1)} s of video joined, ${(bytes / 1e6).toFixed(1)} MB`);
  const [first] = parts;
  const poster = first ? readFileSync(join(options.out, `${first.id}.png`)) : thumbnail;
  const about = { id, title, summary: 'One video, with a chapter for each lesson.' };
  publish(options, about, { ...joinedTextsOf(title, parts), poster, thumbnail }, job.order);
}
