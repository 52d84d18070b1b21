// The gallery: one page that plays every video of a folder, with captions and chapters. Needs nothing but the folder.
import { existsSync, readFileSync } from 'node:fs';
import { escapeUTF8 } from 'entities/escape';
import { LANGUAGES } from '#base/i18n/languages';
import { printable } from '#app/show/video/layout/file-text';
import { companionFiles, type Companions } from '#app/show/video/layout/plan';
import { clock } from '#app/show/video/layout/transcript';
import { writeOwnFile } from '#hosts/cli/own-files';
import type { RecordOptions } from './options';

export const GALLERY = 'index.html';
/** The gallery's videos, as JSON. */
export const LIST = 'films.json';

type About = Record<'id' | 'title' | 'summary', string> & { number?: string; modelTitle?: string };
type Entry = ReturnType<typeof entryOf>;

/**
 * Writes a video's companion files, and adds it to the folder's gallery or replaces it there. The videos whose ids are
 * in `order` come last, in that order. Without an order, this video comes first.
 */
export function publish(
  options: RecordOptions,
  about: About,
  companions: Companions<Buffer>,
  order?: readonly string[],
): void {
  const folder = options.out;
  for (const [, ending, , content] of companionFiles(companions))
    writeOwnFile(folder, `${about.id}.${ending}`, content);
  const video = entryOf(options, about, companions);
  const list = `${folder}/${LIST}`;
  const known = existsSync(list) ? (JSON.parse(readFileSync(list, 'utf8')) as Entry[]) : [];
  // What somebody has taken away in part cannot be played; both tracks are read below.
  const others = known.filter(
    ({ id, file }) =>
      file !== video.file &&
      [file, `${id}.vtt`, `${id}.chapters.vtt`].every((name) => existsSync(`${folder}/${name}`)),
  );
  const videos = order
    ? [...others, video].sort((one, other) => order.indexOf(one.id) - order.indexOf(other.id))
    : [video, ...others];
  writeOwnFile(folder, LIST, `${JSON.stringify(videos, null, 2)}\n`);
  writeOwnFile(folder, GALLERY, galleryOf(folder, videos));
}

function entryOf(options: RecordOptions, about: About, { chapters }: Companions<Buffer>) {
  return {
    file: `${about.id}.${options.format}`,
    id: about.id,
    number: about.number ?? '',
    title: printable(about.title),
    summary: printable(about.summary),
    modelTitle: printable(about.modelTitle ?? ''),
    language: options.lang,
    width: options.width,
    height: options.height,
    length: clock(chapters.at(-1)?.toMs ?? 0),
    chapters: chapters.map((cue) => ({ seconds: cue.fromMs / 1_000, label: printable(cue.text) })),
  };
}

function galleryOf(folder: string, videos: readonly Entry[]) {
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>isrscope: videos</title>
    <style>${STYLE}</style>
  </head>
  <body>
    <main>
      <h1>isrscope: ${videos.length === 1 ? '1 video' : `${videos.length} videos`}</h1>
      <p>Turn captions on or off in each player. Click a chapter to jump to it.</p>
${videos.map((video) => articleOf(folder, video)).join('\n')}
    </main>
    <script>${SCRIPT}</script>
  </body>
</html>
`;
}

function articleOf(folder: string, video: Entry) {
  const { id, file, number, title, summary, modelTitle, length, chapters } = video;
  const name = html(`${number} ${title}`.trim());
  const key = html(file.replaceAll('.', '-'));
  return `      <article aria-labelledby="${key}">
        <h2 id="${key}">${name}</h2>
        <p>${html([modelTitle, length].filter(Boolean).join(' · '))}. ${html(summary)}</p>
        ${file.endsWith('.gif') ? pictureOf(video, name) : videoOf(folder, video, name)}
        <ol aria-label="Chapters of ${name}"${file.endsWith('.gif') ? ' hidden' : ''}>
${chapters.map(chapterOf).join('\n')}
        </ol>
        <p><a href="${html(id)}.md">Transcript<span class="hidden"> of ${name}</span></a></p>
      </article>`;
}

function videoOf(folder: string, { id, file, width, height, language }: Entry, name: string) {
  const base = html(id);
  return `<video controls preload="none" width="${width}" height="${height}" poster="${base}.png" aria-label="${name}">
          <source src="${html(file)}" type="video/${file.endsWith('.mp4') ? 'mp4' : 'webm'}" />
          <track kind="captions" src="${trackOf(`${folder}/${id}.vtt`)}" srclang="${language}" label="${LANGUAGES[language].name}" />
          <track kind="chapters" src="${trackOf(`${folder}/${id}.chapters.vtt`)}" srclang="${language}" label="Chapters" />
        </video>`;
}

/** A track as a data: address: a page that is opened as a file may not read its neighbours' texts. */
function trackOf(file: string) {
  return `data:text/vtt;base64,${readFileSync(file, 'base64')}`;
}

function pictureOf({ file, width, height }: Entry, name: string) {
  return `<img src="${html(file)}" width="${width}" height="${height}" loading="lazy" alt="Animation: ${name}" />`;
}

function chapterOf({ seconds, label }: Entry['chapters'][number]) {
  return `          <li><button type="button" data-at="${seconds.toFixed(3)}">${html(label)}</button></li>`;
}

function html(text: string) {
  return escapeUTF8(text.replace(/\p{Cc}/gu, '\ufffd'));
}

const SCRIPT = `
for (const button of document.querySelectorAll('[data-at]')) {
  button.addEventListener('click', () => {
    const video = button.closest('article').querySelector('video');
    video.currentTime = Number(button.dataset.at);
    void video.play();
  });
}`;

const STYLE = `
:root { color-scheme: light dark; font: 16px/1.5 Inter, system-ui, sans-serif; }
body { margin: 0; background: #f1f3f9; color: #141b34; }
main { max-width: 1000px; margin: 0 auto; padding: 24px 20px 60px; }
article { margin: 32px 0; padding: 20px; border: 1px solid #e2e7f1; border-radius: 12px; background: #fff; }
h2 { margin: 0; font-size: 21px; }
video, img { display: block; width: 100%; height: auto; max-height: 90vh; object-fit: contain; background: #000; border-radius: 8px; }
ol { display: flex; flex-wrap: wrap; gap: 6px; margin: 12px 0; padding: 0; list-style: none; }
ol[hidden] { display: none; }
button { min-height: 44px; padding: 6px 14px; border: 1px solid #7f89a3; border-radius: 8px; background: none; color: inherit; font: inherit; cursor: pointer; }
a { color: #3b4fe0; }
:focus-visible { outline: 3px solid #3b4fe0; outline-offset: 2px; }
.hidden { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
@media (prefers-color-scheme: dark) {
  body { background: #0a0e1d; color: #eef1fb; }
  article { background: #11162a; border-color: #2c3660; }
  a { color: #8b9bff; }
  :focus-visible { outline-color: #8b9bff; }
}`;
