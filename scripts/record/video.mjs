// Films scenarios: one picture of the page for each video frame, and all that belongs to a film.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { importTypeScript } from '../typescript.mjs';
import { openEncoder } from './encoder.mjs';
import { addToGallery } from './gallery.mjs';
import { openGif } from './gif.mjs';
import { progressOf } from './progress.mjs';
import { openStage } from './stage.mjs';

/**
 * Films what the options name, one after the other. Answers what each took: seconds of work and of video, and bytes.
 * Throws with scenario and frame when one fails.
 */
export async function recordScenarios(site, options, signal) {
  const plan = await importTypeScript('scripts/record/toolkit.ts');
  plan.choose(await plan.loadLanguage(options.lang));
  if (options.link !== undefined && plan.linkProblem(options.link) !== null)
    throw new Error('--link is too long for a QR code; use a shorter URL');
  const siteUrl = plan.siteUrlOf(process.env.SITE_URL);
  const out = resolve(options.out);
  const workDir = mkdtempSync(resolve(tmpdir(), 'isrscope-record-'));
  const job = { site, plan, options, siteUrl, out, workDir, signal };
  const works = [];
  const parts = new Map();
  let stage;
  try {
    stage = await openStage(site, options);
    const catalogue = await stage.catalogue();
    const order = scenariosOf(catalogue, { scenarios: [], model: null }).map(
      (id) => id + options.suffix,
    );
    const wanted = subjectsOf(catalogue, options);
    if (options.script) {
      console.log(plan.scriptText(await linesOf(job, stage, wanted), options.voice !== undefined));
      return works;
    }
    const speeches = options.hasSound ? await speechOf(job, await linesOf(job, stage, wanted)) : [];
    mkdirSync(out, { recursive: true });
    let lacksLink = false;
    for (const [at, subject] of wanted.entries()) {
      // A page keeps what it has shown, so a new one for each video keeps the memory level.
      if (!subject.slide && (at > 0 || (options.hasSound && wanted.length > 1))) {
        await stage.close();
        stage = await openStage(site, options);
      }
      const speech = speeches[at];
      const { id: key, script, shots: whole } = await openSubject(job, stage, subject, speech);
      const shots = plan.beginningOf(whole, (options.seconds ?? Infinity) * 1_000);
      const id = key + options.suffix;
      const place = wanted.length === 1 ? '' : ` (${at + 1} of ${wanted.length})`;
      const file = `${script === null ? workDir : out}/${id}.${options.format}`;
      const video = { ...job, stage, script, shots, speech, id, file, name: `${id}${place}` };
      const work = await filmOne(video);
      if (script !== null) {
        addToGallery(out, await writeCompanionFiles(video), order);
        lacksLink ||= script.link === undefined;
      }
      works.push(work);
      if (options.join) parts.set(key, { id, file, script, shots, ms: work.length * 1_000 });
    }
    if (options.join) addToGallery(out, await joinAll({ ...job, stage, parts }), order);
    if (lacksLink)
      console.log('For a link with a QR code on the closing card, add --link URL or set SITE_URL.');
    if (options.format === 'mp4' && works[0]?.audioCodec === 'opus')
      console.log(
        'This browser has no AAC encoder, so the sound is Opus, which some players and editors cannot read in an MP4.',
      );
    return works;
  } finally {
    rmSync(workDir, { recursive: true, force: true });
    await stage?.close().catch(() => undefined);
  }
}

/** What the options name. A joined playlist is recorded in its own order, with its slides. */
function subjectsOf(catalogue, options) {
  const { runs = [], playlist } = options;
  if (options.join && playlist)
    return playlist.chapters.map((part) =>
      part.slide ? part : (runs.find(({ id }) => id === part.id) ?? part.id),
    );
  const scenarios = options.scenarios.filter((name) => !isComparison(name));
  const others = [...runs, ...options.scenarios.filter(isComparison)];
  // Without any name, all scenarios are recorded.
  const hasNoScenarios = others.length > 0 && scenarios.length === 0 && !options.course;
  return [...(hasNoScenarios ? [] : scenariosOf(catalogue, { ...options, scenarios })), ...others];
}

/** Opens a subject on the stage, and returns its id, its shots and its script, which is null for a slide. */
async function openSubject({ plan, options, siteUrl }, stage, subject, speech) {
  if (subject.slide) {
    const shots = plan.shotsOfCard(plan.playlistCard(subject.slide, siteUrl), options.pace, {
      speech,
    });
    return { id: subject.id, script: null, shots };
  }
  const script = await (isComparison(subject)
    ? stage.openComparison(subject)
    : stage.open(subject.lesson ?? subject.code ?? subject, subject.tryAt));
  script.link =
    options.link ?? (siteUrl === null ? script.link : plan.publicLink(siteUrl, script.path));
  return {
    id: subject.id ?? script.scenario.id,
    script,
    shots: plan.shotsOf(script, options.pace, { speech }),
  };
}

async function linesOf(job, stage, subjects) {
  const videos = [];
  for (const subject of subjects) {
    job.signal.throwIfAborted();
    const { id, shots } = await openSubject(job, stage, subject);
    videos.push({ id, lines: job.plan.linesOf(shots) });
  }
  return videos;
}

async function speechOf({ site, plan, options, workDir, signal }, videos) {
  const total = videos.reduce((sum, { lines }) => sum + lines.length, 0);
  const progress = progressOf('speech', total, process.stdout, 'caption');
  const speeches = await plan.prepareSpeech({
    ...options,
    videos,
    browser: site.browser,
    workDir,
    signal,
    onProgress: progress.at,
  });
  progress.done('ready');
  return speeches;
}

/** Joins the recorded videos in the order of the course or the playlist. Returns the entry for the gallery. */
async function joinAll({ site, stage, plan, parts, options, out, signal }) {
  const { format, fps, width, height, playlist } = options;
  const id = (playlist?.id ?? 'course') + options.suffix;
  const title = playlist?.title ?? plan.videoCaptions().courseTitle;
  const ordered = playlist?.chapters.map((part) => ({
    ...parts.get(part.id),
    section: part.section,
  })) ?? [...parts.values()];
  const opening = ordered[0].shots[0].words;
  const hasTitleSlide = ordered[0].script === null && opening.slide.slide === 'title';
  const words =
    hasTitleSlide || title === ''
      ? opening
      : plan.cardOf({ slide: 'title', heading: title, text: '', note: '' });
  const thumbnail = Buffer.from(await stage.picture({ position: 0, words }), 'base64');
  // An MP4's index stays in memory until the end, and takes less than the page frees.
  await stage.close();
  const seconds = ordered.reduce((sum, { ms }) => sum + ms / 1_000, 0);
  const progress = progressOf(id, Math.round(seconds * fps));
  const { bytes, entry } = await plan.writeJoinedVideo({
    id,
    title,
    parts: ordered,
    thumbnail,
    folder: out,
    format,
    fps,
    mediabunny: site.mediabunny,
    signal,
    onProgress: progress.at,
  });
  progress.done(`${seconds.toFixed(1)} s of video joined, ${(bytes / 1e6).toFixed(1)} MB`);
  return { ...entry, width, height, language: options.lang };
}

/** A comparison is named by its URL hash, such as `kips/lost-record`. */
function isComparison(name) {
  return typeof name === 'string' && /^(#\/)?(kips|versus|compare)\//.test(name);
}

/** A lesson of the course has a plain number, such as 4. Other scenarios are numbered by chapter, such as K2.1. */
const isLessonNumber = (number) => /^\d+$/.test(number);

/** Ids of the scenarios that are wanted, in the order of the list. Throws for a name that is none. */
export function scenariosOf({ chapters }, { scenarios: named, model, course = false }) {
  const all = chapters.flatMap(({ scenarios }) => scenarios);
  const unknown = named.find((name) => !all.some(({ id }) => id === name));
  if (unknown !== undefined) {
    throw new Error(
      `unknown scenario “${unknown}”; choose one of ${all.map((s) => s.id).join(', ')}`,
    );
  }
  return all
    .filter(({ number }) => !course || isLessonNumber(number))
    .filter(({ id, modelId }) => {
      const isNamed = named.length === 0 || named.includes(id);
      return isNamed && (model === null || modelId === model);
    })
    .map(({ id }) => id);
}

/** Renders and encodes one video, and returns what that took. */
async function filmOne({ site, stage, shots, speech, plan, options, file, signal, id, name }) {
  const pictures = plan.stillsOf(shots, options.fps);
  const total = pictures.reduce((sum, { count }) => sum + count, 0);
  const sound = speech && plan.soundtrackOf(shots, speech, { frames: total, fps: options.fps });
  const progress = progressOf(name, total);
  const started = performance.now();
  const encoder =
    options.format === 'gif'
      ? await openGif({ ...options, file })
      : await openEncoder(site, { ...options, file, sound, bitrate: plan.bitrateOf(options) });
  let work;
  let frame = 0;
  let shown = null;
  try {
    await stage.front();
    let pending = Promise.resolve();
    for (const picture of pictures) {
      signal.throwIfAborted();
      shown = picture.shown;
      const png = await stage.picture(shown);
      // One picture is encoded while the next is drawn.
      await pending;
      progress.at(frame);
      pending = encoder.add(png, picture.count);
      // It is awaited in the next round, which an abort may leave out.
      pending.catch(() => undefined);
      frame += picture.count;
    }
    await pending;
    const bytes = await encoder.finish();
    const seconds = (performance.now() - started) / 1_000;
    const length = total / options.fps;
    work = { seconds, length, bytes, audioCodec: encoder.audioCodec };
    progress.done(
      `${length.toFixed(1)} s of video in ${seconds.toFixed(1)} s, ${(bytes / 1e6).toFixed(1)} MB`,
    );
  } catch (error) {
    await encoder.cancel();
    if (signal.aborted) throw error;
    const at = shown === null ? '' : ` (frame ${Math.ceil(shown.position)} of the run)`;
    throw new Error(`${id}, video frame ${frame} of ${total}${at}: ${error.message}`, {
      cause: error,
    });
  }
  return work;
}

/** Writes the files that go with a video, and returns its entry in the gallery. */
async function writeCompanionFiles({ stage, script, shots, plan, options, out, id }) {
  const chapters = plan.chaptersOf(shots);
  const poster = await stage.picture(plan.posterOf(script, shots));
  writeFileSync(`${out}/${id}.png`, Buffer.from(poster, 'base64'));
  const thumbnail = await stage.picture(plan.thumbnailOf(script, shots));
  writeFileSync(`${out}/${id}.thumbnail.png`, Buffer.from(thumbnail, 'base64'));
  writeFileSync(`${out}/${id}.chapters.txt`, plan.chapterListOf(chapters));
  writeFileSync(`${out}/${id}.vtt`, plan.vttOf(plan.cuesOf(script, shots)));
  writeFileSync(`${out}/${id}.chapters.vtt`, plan.vttOf(chapters));
  writeFileSync(`${out}/${id}.md`, plan.transcriptOf(script, shots));
  const { scenario, modelTitle } = script;
  return {
    file: `${id}.${options.format}`,
    id,
    number: scenario.number,
    title: plan.printable(scenario.title),
    summary: plan.printable(scenario.summary),
    modelTitle: plan.printable(modelTitle),
    language: options.lang,
    width: options.width,
    height: options.height,
    length: plan.clock(plan.videoMs(shots)),
    chapters: chapters.map(({ fromMs, text }) => ({
      seconds: fromMs / 1_000,
      label: plan.printable(text),
    })),
  };
}
