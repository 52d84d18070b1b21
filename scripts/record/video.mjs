// Films scenarios: one picture of the page for each video frame, and all that belongs to a film.
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { importTypeScript } from '../typescript.mjs';
import { openEncoder } from './encoder.mjs';
import { addToGallery } from './gallery.mjs';
import { openGif } from './gif.mjs';
import { progressOf } from './progress.mjs';
import { openStage } from './stage.mjs';

const COURSE = { id: 'course', title: 'The whole course' };

/**
 * Films what the options name, one after the other. Answers what each took: seconds of work and of video, and bytes.
 * Throws with scenario and frame when one fails.
 */
export async function recordScenarios(site, options, signal) {
  const plan = await importTypeScript('src/app/features/video/layout/plan.ts');
  const out = resolve(options.out);
  mkdirSync(out, { recursive: true });
  const stage = await openStage(site, options);
  const works = [];
  const parts = [];
  try {
    const catalogue = await stage.catalogue();
    const order = scenariosOf(catalogue, { scenarios: [], model: null });
    const { runs = [] } = options;
    const scenarios = options.scenarios.filter((name) => !isComparison(name));
    const others = [...runs, ...options.scenarios.filter(isComparison)];
    // Without any name, all scenarios are recorded.
    const hasNoScenarios = others.length > 0 && scenarios.length === 0 && !options.course;
    const wanted = [
      ...(hasNoScenarios ? [] : scenariosOf(catalogue, { ...options, scenarios })),
      ...others,
    ];
    for (const [at, subject] of wanted.entries()) {
      const script = await (isComparison(subject)
        ? stage.openComparison(subject)
        : stage.open(subject.lesson ?? subject.code ?? subject, subject.tryAt));
      const id = subject.id ?? script.scenario.id;
      const place = wanted.length === 1 ? '' : ` (${at + 1} of ${wanted.length})`;
      const name = `${id}${place}`;
      const { entry, work, shots } = await filmOne({
        site,
        stage,
        script,
        plan,
        options,
        out,
        signal,
        id,
        name,
      });
      addToGallery(out, entry, order);
      works.push(work);
      if (options.join) parts.push({ id, script, shots, ms: work.length * 1_000 });
    }
    if (options.join)
      addToGallery(out, await joinAll({ site, parts, options, out, signal }), order);
    return works;
  } finally {
    await stage.close().catch(() => undefined);
  }
}

/** Joins the recorded videos in the order of the course or the playlist. Returns the entry for the gallery. */
async function joinAll({ site, parts, options, out, signal }) {
  const { writeJoinedVideo } = await importTypeScript('scripts/record/join.ts');
  const { format, fps, width, height, playlist } = options;
  const { id, title, chapters } = playlist ?? { ...COURSE, chapters: parts };
  const seconds = parts.reduce((sum, { ms }) => sum + ms / 1_000, 0);
  const progress = progressOf(id, Math.round(seconds * fps));
  const { bytes, entry } = await writeJoinedVideo({
    id,
    title,
    parts: chapters.map((chapter) => ({
      ...parts.find((part) => part.id === chapter.id),
      ...chapter,
    })),
    folder: out,
    format,
    fps,
    mediabunny: site.mediabunny,
    signal,
    onProgress: progress.at,
  });
  progress.done(`${seconds.toFixed(1)} s of video joined, ${(bytes / 1e6).toFixed(1)} MB`);
  return { ...entry, width, height };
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

/** Films one scenario and writes what belongs to it; answers its entry in the gallery and the work. */
async function filmOne({ site, stage, script, plan, options, out, signal, id, name }) {
  const whole = plan.shotsOf(script, options.pace);
  const shots = plan.beginningOf(whole, (options.seconds ?? Infinity) * 1_000);
  const pictures = plan.stillsOf(shots, options.fps);
  const total = pictures.reduce((sum, { count }) => sum + count, 0);
  const file = `${out}/${id}.${options.format}`;
  const progress = progressOf(name, total);
  const started = performance.now();
  const encoder =
    options.format === 'gif'
      ? await openGif({ ...options, file })
      : await openEncoder(site, { ...options, file, bitrate: plan.bitrateOf(options) });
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
    work = { seconds, length, bytes };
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
  const chapters = plan.chaptersOf(shots);
  const poster = await stage.picture(plan.posterOf(script, shots));
  writeFileSync(`${out}/${id}.png`, Buffer.from(poster, 'base64'));
  writeFileSync(`${out}/${id}.vtt`, plan.vttOf(plan.cuesOf(script, shots)));
  writeFileSync(`${out}/${id}.chapters.vtt`, plan.vttOf(chapters));
  writeFileSync(`${out}/${id}.md`, plan.transcriptOf(script, shots));
  const { scenario, modelTitle } = script;
  const entry = {
    file: `${id}.${options.format}`,
    id,
    number: scenario.number,
    title: plan.printable(scenario.title),
    summary: plan.printable(scenario.summary),
    modelTitle: plan.printable(modelTitle),
    width: options.width,
    height: options.height,
    length: plan.clock(plan.videoMs(shots)),
    chapters: chapters.map(({ fromMs, text }) => ({
      seconds: fromMs / 1_000,
      label: plan.printable(text),
    })),
  };
  return { entry, work, shots };
}
