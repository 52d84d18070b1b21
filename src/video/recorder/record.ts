/** Records scenarios, files, comparisons and talks: one screenshot for each video frame that differs from the last. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isFigureLesson } from '#content/essay/figure-lessons';
import type { PlaylistToJoin, ResolvedNames } from '#cli/subcommand';
import { linkProblem } from '#files/slide-link';
import { loadLanguage } from '#i18n/load';
import { choose } from '#i18n/texts';
import { siteUrlOf } from '#site/document';
import type { ScenarioSummary } from '#worker/protocol/index';
import { linesOf } from '../layout/captions';
import { cardOf, playlistCard } from '../layout/cards';
import { beginningOf } from '../layout/frames';
import { shotsOf, shotsOfCard } from '../layout/pacing';
import { companionsOf, framesOf, joinedTextsOf, type JoinedPart } from '../layout/plan';
import { isClip, shotsOfClip } from '../layout/range';
import type { Slide, VideoScript } from '../layout/script';
import videoCaptions from '#texts/video-captions';
import { opensElsewhere, publicUrlOf } from '#input/link-reach';
import { publish } from './gallery';
import { joinVideos } from './join';
import type { RecordOptions } from './options';
import { progressOf } from './progress';
import { prepareSpeech, scriptText, type SpeechJob } from './speech/narration';
import { soundtrackOf, type Speech } from './speech/soundtrack';
import { openStage, type Site, type Stage } from './stage';
import { writeVideoFile, writeWhole } from './video-file';

type Subject = ResolvedNames['subjects'][number] | { readonly id: string; readonly slide: Slide };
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
      if (!isSlide(subject) && (at > 0 || videos.length > 1)) {
        await job.stage.close();
        job.stage = await openStage(site, options);
      }
      const place = subjects.length === 1 ? '' : ` (${at + 1} of ${subjects.length})`;
      const part = await recordOne(job, subject, speeches[at], place);
      if (options.join)
        parts.push({ ...part, section: names.playlist?.chapters[at]?.section ?? null });
      if (part.script !== null && part.script.link === undefined && !isClip(options.clip))
        hints.add(NO_LINK);
      for (const hint of part.hints) hints.add(hint);
    }
    if (options.join) await joinParts(job, parts, names.playlist);
    for (const hint of hints) console.log(hint);
  } finally {
    rmSync(workDir, { recursive: true, force: true });
  }
}

const NO_LINK = 'For a link with a QR code on the closing card, add --link URL or set SITE_URL.';

const isSlide = (subject: Subject) => typeof subject !== 'string' && 'slide' in subject;
/** A comparison is named by its URL hash, such as `kips/lost-record`. */
const isComparison = (name: string) => /^(#\/)?(kips|versus|compare)\//.test(name);

const isUnlisted = (name: string) => isComparison(name) || isFigureLesson(name);

/** A joined playlist is recorded in its own order, with its slides. */
function subjectsOf(
  all: readonly Listed[],
  options: RecordOptions,
  { subjects, playlist }: ResolvedNames,
): readonly Subject[] {
  const files = subjects.filter((one) => typeof one !== 'string');
  if (options.join && playlist !== null)
    return playlist.chapters.map(({ id, slide }) =>
      slide ? { id, slide } : (files.find((file) => file.id === id) ?? id),
    );
  const names = subjects.filter((one) => typeof one === 'string');
  const scenarios = names.filter((name) => !isUnlisted(name));
  const others = [...files, ...names.filter(isUnlisted)];
  if (others.length > 0 && scenarios.length === 0) return others;
  return [...scenariosOf(all, { ...options, scenarios }), ...others];
}

/** The ids of the named scenarios, or of all if none is named, in the catalogue's order. Throws for an unknown name. */
export function scenariosOf(all: readonly Listed[], { scenarios, model, course }: RecordOptions) {
  const ids = all.map(({ id }) => id);
  const unknown = scenarios.find((name) => !ids.includes(name));
  if (unknown !== undefined)
    throw new Error(`unknown scenario “${unknown}”; choose one of ${ids.join(', ')}`);
  // A lesson of the course has a plain number, such as 4. Other scenarios are numbered by chapter, such as K2.1.
  return all
    .filter(({ number }) => !course || /^\d+$/.test(number))
    .filter(({ modelId }) => model === null || modelId === model)
    .map(({ id }) => id)
    .filter((id) => scenarios.length === 0 || scenarios.includes(id));
}

/** Opens a subject on the stage, and returns its id, its shots and its script, which is null for a slide. */
async function openSubject({ stage, options, signal }: Job, subject: Subject, speech?: Speech) {
  signal.throwIfAborted();
  const siteUrl = siteUrlOf(process.env['SITE_URL']);
  if (isSlide(subject)) {
    const card = playlistCard(subject.slide, siteUrl);
    return { id: subject.id, script: null, shots: shotsOfCard(card, options.pace, { speech }) };
  }
  const opened = await (typeof subject === 'string'
    ? stage[isComparison(subject) ? 'openComparison' : 'open'](subject)
    : 'tryAt' in subject
      ? stage.open(subject.lesson, subject.tryAt)
      : stage.open(subject.code ?? subject));
  const link =
    options.link ??
    (siteUrl === null ? opened.link : (publicUrlOf(siteUrl, opened.path) ?? undefined));
  const script = { ...opened, link };
  const id = typeof subject === 'string' ? script.scenario.id : subject.id;
  if (!isClip(options.clip))
    return { id, script, shots: shotsOf(script, options.pace, { speech }) };
  if (options.clip.isStageAlone && typeof subject === 'string' && isComparison(subject))
    throw new Error('a comparison has two stages, so --stage-alone does not apply to it');
  return { id, script, shots: clipOf(script, options) };
}

/** Throws if the steps are unknown or in the wrong order. */
function clipOf(script: VideoScript, { clip, pace }: RecordOptions) {
  const shots = script.isSweep && (clip.from ?? clip.to) ? [] : shotsOfClip(script, clip, pace);
  if (shots.length > 0) return shots;
  if (script.isSweep)
    throw new Error('a Try it has no steps, so --from and --to do not apply to it');
  const labels = script.steps.map(({ label }) => `“${label}”`).join(', ');
  throw new Error(`--from and --to name steps of ${script.scenario.id} in this order: ${labels}`);
}

async function recordOne(job: Job, subject: Subject, speech: Speech | undefined, place: string) {
  const { stage, options } = job;
  const { script, ...whole } = await openSubject(job, subject, speech);
  const shots = beginningOf(whole.shots, options.seconds * 1_000);
  const id = whole.id + options.suffix;
  const file = join(script === null ? job.workDir : options.out, `${id}.${options.format}`);
  let [frame, position] = [0, 0];
  const { source, total, drawn } = framesOf(shots, options.fps, (shown, index) => {
    [frame, position] = [index, Math.ceil(shown.position)];
    progress.at(frame);
    return stage.picture(shown);
  });
  const progress = progressOf(id + place, total);
  const sound = speech && soundtrackOf(shots, speech, options.fps);
  const video = await writeVideoFile({ ...job, file, sound }, source).catch((cause: unknown) => {
    const where = `${id}, video frame ${frame} of ${total} (frame ${position} of the run)`;
    throw new Error(`${where}: ${(cause as Error).message}`, { cause });
  });
  progress.done(`${video.summary}, ${drawn} frames drawn`);
  if (script !== null) {
    const about = { ...script.scenario, id, modelTitle: script.modelTitle };
    publish(options, about, await companionsOf(script, shots, stage.picture), job.order);
  }
  return { ...video, id, file, script, shots };
}

async function joinParts(job: Job, parts: readonly Part[], playlist: PlaylistToJoin | null) {
  const { stage, options } = job;
  const id = (playlist?.id ?? 'course') + options.suffix;
  const title = playlist?.title ?? videoCaptions().courseTitle;
  const card = cardOf({ slide: 'title', heading: title, text: '', note: '' });
  const opening = parts[0]?.shots[0]?.words ?? card;
  const words = title === '' || playlist?.chapters[0]?.slide?.slide === 'title' ? opening : card;
  const thumbnail = await stage.picture({ position: 0, words });
  // An MP4's index stays in memory until the end, and takes less than the page frees.
  await stage.close();
  const seconds = parts.reduce((sum, { ms }) => sum + ms / 1_000, 0);
  const progress = progressOf(id, Math.round(seconds * options.fps));
  const files = parts.map(({ file }) => file);
  const bytes = await writeWhole(join(options.out, `${id}.${options.format}`), (sink) =>
    joinVideos(files, options, sink, (copied) => {
      job.signal.throwIfAborted();
      progress.at(copied);
    }),
  );
  progress.done(`${seconds.toFixed(1)} s of video joined, ${(bytes / 1e6).toFixed(1)} MB`);
  const first = parts.find(({ script }) => script !== null);
  const poster = first ? readFileSync(join(options.out, `${first.id}.png`)) : thumbnail;
  const about = { id, title, summary: 'One video, with a chapter for each lesson.' };
  publish(options, about, { ...joinedTextsOf(title, parts), poster, thumbnail }, job.order);
}
