import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { DECK_SLIDES_MAX } from '#base/limits';
import { readAs } from '#documents/files/read-file';
import { readSubject } from '#documents/files/single-file';
import { EXPORTED_RUN, PLAYLIST } from '#documents/files/testing/samples';
import { writePlaylist } from '#documents/files/write-playlist';
import { optionsOf } from '#hosts/recorder/options';
import { cli, withRecorder } from './testing/terminal';

const LESSON = readFileSync('src/documents/files/markdown/testing/example.md', 'utf8');
let folder = '';
const at = (name: string): string => join(folder, name);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'isrscope-export-'));
  mkdirSync(at('site/zh'), { recursive: true });
  for (const path of ['isrscope.html', 'zh/isrscope.html'])
    writeFileSync(
      at(`site/${path}`),
      `${path}<script type="text/plain" id="isrscope-subject"></script>`,
    );
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

const run = (args: readonly string[], stdin = '') =>
  cli(['export', ...args], stdin, { singleFileFolder: () => Promise.resolve(at('site')) });

async function exported(name: string, stdin = '') {
  expect(await run([name, '--out', at('out.html')], stdin)).toMatchObject({ code: 0, stderr: '' });
  const [, code = ''] = readFileSync(at('out.html'), 'utf8').split(/>|<\//);
  return await readSubject(code);
}

test.each([
  ['talk-15', '', { kind: 'ready-made-talk', id: 'talk-15' }],
  ['https://example.org/#/playlists/talk-30', '', { kind: 'ready-made-talk', id: 'talk-30' }],
  ['kafka/slow-follower', '', { kind: 'scenario', modelId: 'kafka' }],
  [
    '-',
    PLAYLIST,
    { kind: 'playlist', text: PLAYLIST.replace(/,"note":"[^"]*"/, '').replace('/1', '/9') },
  ],
  ['kips/lost-record', '', { kind: 'comparison', hash: '#/kips/lost-record' }],
  ['-', EXPORTED_RUN, { kind: 'run', modelId: 'minikafka', title: 'Café €5' }],
])('exports %s (%#)', async (name, stdin, subject) => {
  expect(await exported(name, stdin)).toMatchObject(subject);
});

test('a Markdown lesson and its link give the same lesson file', async () => {
  const subject = await exported('-', LESSON);
  if (subject?.kind !== 'lesson') throw new Error('The subject is no lesson.');
  const { steps } = readAs('lesson', { text: subject.text, name: null });
  const linked = await exported((await cli(['link', '-'], LESSON)).stdout.trim());
  if (linked?.kind !== 'lesson') throw new Error('The link’s subject is no lesson.');
  expect(readAs('lesson', { text: linked.text, name: null }).steps).toEqual(steps);
});

test('a slide keeps a link to a route only as the URL of a public site', async () => {
  const slide = { slide: 'section', heading: 'Practise', text: '', note: '' } as const;
  const step = { modelId: 'kafka', scenarioId: 'leader-failover', beat: 'crash', note: '' };
  const talk = writePlaylist({ title: '', items: [{ ...slide, link: '#/drills' }, step] }, []);
  const { stderr } = await run(['-', '--out', at('out.html')], talk);
  expect(stderr).toContain('The link on “Practise” is left out');
  const [, code = ''] = readFileSync(at('out.html'), 'utf8').split(/>|<\//);
  expect(JSON.stringify(await readSubject(code))).not.toContain('drills');
  vi.stubEnv('SITE_URL', 'https://school.example/kafka');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(JSON.stringify(await exported('-', talk))).toContain('school.example/kafka/#/drills');
});

test('--lang chooses the language’s file', async () => {
  await run(['talk-15', '--out', at('out.HTML'), '--lang', 'zh']);
  expect(readFileSync(at('out.HTML'), 'utf8')).toMatch(/^zh\//);
});

test('.pptx and .pdf are made by the page, whose warnings and errors are passed on', async () => {
  const recorder = withRecorder({
    exportDeck: ({ subject, ...request }) =>
      subject.kind === 'scenario'
        ? Promise.reject(new Error('No browser was found.'))
        : Promise.resolve({
            content: Buffer.from(JSON.stringify(request)),
            warnings: ['No link.'],
          }),
  });
  const made = async (name: string, ...options: string[]): Promise<unknown> => {
    const result = await cli(['export', 'talk-5', '--out', at(name), ...options], '', recorder);
    expect(result).toMatchObject({ code: 0, stderr: 'isrscope: No link.\n' });
    return JSON.parse(readFileSync(at(name), 'utf8'));
  };
  const usual = { format: 'pptx', lang: 'en', theme: 'light', hasClips: true };
  expect(await made('a.pptx')).toEqual(usual);
  expect(await made('a.pptx', '--no-clips')).toEqual({ ...usual, hasClips: false });
  expect(await made('a.pdf', '--dark')).toEqual({ ...usual, format: 'pdf', theme: 'dark' });
  const failed = await cli(['export', 'slow-follower', '--out', at('b.pdf')], '', recorder);
  expect(failed).toMatchObject({ code: 1, stderr: 'isrscope: No browser was found.\n' });
  expect(readdirSync(folder)).not.toContain('b.pdf');
});

test('a deck with too many steps is refused without a browser', async () => {
  const steps = Array.from(
    { length: DECK_SLIDES_MAX + 1 },
    (_, step) => `## Step ${step}\n\n- A point\n`,
  );
  writeFileSync(at('long.md'), `# Long\n\n${steps.join('\n')}`);
  const exportDeck = vi.fn();
  const args = ['export', at('long.md'), '--out', at('long.pdf')];
  const { code, stderr } = await cli(args, '', withRecorder({ exportDeck }));
  expect(stderr).toContain(`at most ${DECK_SLIDES_MAX} slides`);
  expect(code).toBe(1);
  expect(exportDeck).not.toHaveBeenCalled();
});

test('a video is made by the recorder, and only the video is kept', async () => {
  const recorder = withRecorder({
    async record(args, resolveNames) {
      const { out, format, theme, lengthMs } = optionsOf([...args]);
      const { subjects } = await resolveNames([]);
      writeFileSync(join(out, `any.${format}`), JSON.stringify({ subjects, theme, lengthMs }));
      writeFileSync(join(out, 'any.vtt'), '');
      return 0;
    },
  });
  const args = ['kips/lost-record', '--out', at('x.mp4'), '--dark', '--length', '90'];
  expect(await cli(['export', ...args], '', recorder)).toMatchObject({ code: 0, stderr: '' });
  expect(JSON.parse(readFileSync(at('x.mp4'), 'utf8'))).toEqual({
    subjects: ['#/kips/lost-record'],
    theme: 'dark',
    lengthMs: 90_000,
  });
  expect(readdirSync(folder).sort()).toEqual(['site', 'x.mp4']);
});

test('an error is explained, and leaves every file as it was', async () => {
  writeFileSync(at('talk.html'), PLAYLIST);
  mkdirSync(at('folder.html'));
  const out = ['--out', at('out.html')];
  for (const [args, code, message] of [
    [out, 2, 'Name one talk'],
    [['talk-15'], 2, 'with --out'],
    [['talk-15', '--out', at('out.txt')], 2, 'must end with .html'],
    [['talk-15', ...out, '--lang', 'xx'], 2, '--lang is “xx”'],
    [['talk15', ...out], 2, 'talk-15'],
    [['talk-15', ...out, '--dark'], 2, '--dark does not apply to .html'],
    [['talk-15', ...out, '--length', '90'], 2, 'only to .mp4'],
    [['talk-15', '--out', at('out.mp4'), '--length', 'long'], 2, 'number of seconds'],
    [['kips/unknown', ...out], 2, 'kips/unknown'],
    [[at('talk.html'), '--out', `${folder}/./talk.html`], 2, 'is the input'],
    [['talk-15', '--out', at('missing/out.html')], 1, 'its folder does not exist'],
    [['talk-15', '--out', at('folder.html')], 1, 'Cannot write'],
  ] as const) {
    const result = await run(args);
    expect(result.stderr).toContain(message);
    expect(result.code, message).toBe(code);
  }
  expect(readdirSync(folder).sort()).toEqual(['folder.html', 'site', 'talk.html']);
  expect(readFileSync(at('talk.html'), 'utf8')).toBe(PLAYLIST);
});
