import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { RELEASE_0_6 } from '#compatibility/release-0-6';
import { cli, withRecorder } from '#hosts/cli/testing/terminal';
import { singleFilePath } from '#base/input/single-file-path';
import { exampleIn, inGuides } from '#testing/guides';
import { optionsOf } from '#hosts/recorder/options';
import manifest from '../package.json' with { type: 'json' };

const folder = mkdtempSync(join(tmpdir(), 'isrscope-guides-'));

/** The files that the guides expect their reader to have. */
const FILES: Record<string, string> = {
  'crash.json': exampleIn('break-a-cluster', /```json\n(.*?)```/s),
  'failover.md': exampleIn('write-a-lesson', /````markdown\n(.*?)````/s),
  'my-talk.playlist.json': RELEASE_0_6.text('talk.playlist.json'),
  'class.csv': RELEASE_0_6.text('class.csv'),
  'emails.mbox': readFileSync('src/tools/drills/homework/samples/multipart.mbox', 'utf8'),
  [singleFilePath('en')]: '<script type="text/plain" id="isrscope-subject"></script>',
};

beforeAll(() => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
});

afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Painting needs a browser, so the recorder only reads its options and finds what is named. */
const installation = {
  singleFileFolder: () => Promise.resolve(folder),
  ...withRecorder({
    record: async (args, resolveNames) => {
      const { scenarios, out, format } = optionsOf([...args]);
      await resolveNames(scenarios);
      // An export takes its video from a temporary folder.
      if (out.includes('isrscope-export-')) writeFileSync(join(out, `video.${format}`), '');
      return 0;
    },
    exportDeck: () => Promise.resolve({ content: new Uint8Array(), warnings: [] }),
  }),
};

const commands = [
  ...inGuides(/(?<=npm run -s cli -- )[^`|>\n]+/g),
  ...inGuides(/(?<=npm run )record -- [^`\n]+/g).map((line) => line.replace(' --', '')),
];

test('the guides show only scripts that exist', () => {
  const scripts = inGuides(/(?<=npm run (?:-s )?)\w[\w:]*/g);
  expect(scripts).toContain('record');
  expect(Object.keys(manifest.scripts)).toEqual(expect.arrayContaining([...scripts]));
});

test.each(commands)('isrscope %s is accepted', async (line) => {
  const words = (line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
  const args = words.map((word, at) =>
    word in FILES || words[at - 1] === '--out' ? join(folder, word) : word,
  );
  // The last value of an option counts, and a search among three replicas takes seconds.
  if (words[0] === 'check' && words.includes('--replicas')) args.push('--replicas', '2');
  const { code, stderr } = await cli(args, '', installation);
  // The examples of these two show a negative verdict.
  expect(code, stderr).toBe(/^(check|what-if) /.test(line) ? 1 : 0);
});

test('isrscope serve failover.md serves the page', async () => {
  expect(inGuides(/isrscope serve failover\.md/g)).toHaveLength(1);
  const listen = vi.spyOn(Server.prototype, 'listen');
  onTestFinished(() => {
    for (const server of listen.mock.contexts as Server[]) server.close();
    listen.mockRestore();
  });
  writeFileSync(join(folder, 'index.html'), 'The page');
  const { code, stdout } = await cli(['serve', join(folder, 'failover.md'), '--port', '0'], '', {
    pageFolder: () => Promise.resolve(folder),
  });
  expect(code).toBe(0);
  const [url = ''] = /http:\S+\?watch\S*/.exec(stdout) ?? [];
  expect(await (await fetch(url)).text()).toBe('The page');
});
