// Records what a person does on the page, as a script tells it, and all that belongs to a film.
import { mkdirSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { asMarkdown } from '../../../src/app/show/video/layout/file-text.ts';
import { readingMs } from '../../../src/app/show/video/layout/reading.ts';
import { clock } from '../../../src/app/show/video/layout/transcript.ts';
import { checkFolder } from '../../../src/hosts/recorder/folder.ts';
import { publish } from '../../../src/hosts/recorder/gallery.ts';
import { reporterOf } from '../../../src/hosts/recorder/progress.ts';
import { writeVideoFile } from '../../../src/hosts/recorder/video-file.ts';
import { VideoIsFull, FrameRecorder } from './frame-recorder.mjs';
import { openScreen } from './screen.mjs';
import { checkCaption, Tour } from './tour.mjs';
import { transcriptOfTour } from './transcript.mjs';

/** How long the title stands at least, and the last picture, in ms at pace 1. */
const TITLE_MS = 3_000;
const LAST_MS = 1_500;

/**
 * Records the scripts that the options name, one after the other. Throws with script, step and video frame when one
 * fails; nothing of its film is left then.
 */
export async function recordLive(job, importTypeScript) {
  const idOf = (file) => basename(file).replace(/\.\w+$/, '');
  checkFolder(job.options, job.options.live.map(idOf));
  mkdirSync(job.options.out, { recursive: true });
  for (const file of job.options.live) {
    await recordTour(job, idOf(file), await scriptOf(file, importTypeScript));
  }
}

/** The script of a file: title, summary, the address at which it starts, and what is done. Throws when it is none. */
async function scriptOf(file, importTypeScript) {
  const module = file.endsWith('.ts')
    ? await importTypeScript(resolve(file))
    : await import(pathToFileURL(resolve(file)).href);
  const { title, summary, start, run } = module.default ?? {};
  for (const [name, value] of Object.entries({ title, summary, start })) {
    if (typeof value !== 'string') throw new Error(`${file}: its default export has no “${name}”`);
  }
  if (typeof run !== 'function') throw new Error(`${file}: its default export has no “run”`);
  // It stands in the strip as the first caption.
  checkCaption(`${file}: its summary`, summary);
  return { title, summary, start, run };
}

async function recordTour({ site, options, signal }, id, script) {
  const { fps, pace } = options;
  const file = `${options.out}/${id}.${options.format}`;
  const screen = await openScreen(site, options, { start: script.start, signal }).catch((error) => {
    throw new Error(`${id}: ${error.message}`, { cause: error });
  });
  const progress = reporterOf(id, (at) => [at / fps, `frame ${at}, ${Math.round(at / fps)} s`]);
  const maxFrames = Math.max(1, Math.round(options.seconds * fps));
  let companions;
  const video = await writeVideoFile({ site, options, signal, file }, async (add) => {
    const reel = new FrameRecorder({ screen, fps, add, told: progress.at, signal, maxFrames });
    companions = await perform(id, script, reel, new Tour(reel, { pace, readingMs }));
  });
  await screen.close();
  progress.done(video.summary);
  for (const hint of video.hints) console.log(hint);
  publish(options, { ...script, id, modelTitle: 'The page' }, companions);
}

/** Records the title, what the script does, and a moment to look at the end. Returns the video's Companions. */
async function perform(id, script, reel, tour) {
  try {
    reel.tell('chapters', script.title);
    reel.tell('captions', script.summary);
    await tour.stand(Math.max(TITLE_MS, readingMs(`${script.title}. ${script.summary}`)));
    await script.run(tour);
    await tour.stand(LAST_MS);
  } catch (cause) {
    const where = `${id}, step ${tour.step.number} (${tour.step.text}), video frame ${reel.frames}`;
    if (!(cause instanceof VideoIsFull))
      throw new Error(`${where}: ${cause.message.split('\n')[0]}`, { cause });
  }
  const last = await reel.finish();
  const poster = tour.poster ?? last;
  const { captions, chapters, fps } = reel;
  const timeOf = (frame) => clock((frame * 1_000) / fps);
  const transcript = transcriptOfTour(script, tour.log, timeOf, asMarkdown);
  return { captions, chapters, transcript, poster, thumbnail: poster };
}
