import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { LEDGER } from '#hosts/cli/own-files';
import { checkFolder } from './folder';
import { publish } from './gallery';
import { optionsOf } from './options';
import { writeWhole } from './video-file';

const ENDINGS = ['webm', 'vtt', 'chapters.vtt', 'chapters.txt', 'thumbnail.png', 'png', 'md'];
const FILES = ['index.html', 'films.json', ...ENDINGS.map((ending) => `talk.${ending}`)];

let folder: string;
const at = (name: string): string => join(folder, name);

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'isrscope-folder-'));
});

afterEach(() => {
  fs.rmSync(folder, { recursive: true });
});

/** Writes what the recorder writes. `meanwhile` runs while the video is being made. */
async function record(id: string, title: string, meanwhile?: () => void): Promise<void> {
  const options = optionsOf(['--out', folder]);
  checkFolder(options, [id]);
  const bytes = Buffer.from(title);
  await writeWhole(at(`${id}.webm`), async ({ write }) => {
    await write(bytes, 0);
    meanwhile?.();
  });
  const cues = [{ fromMs: 0, toMs: 1_000, text: title }];
  const texts = { captions: cues, chapters: cues, transcript: `# ${title}\n\n## Start (0:00)\n` };
  publish(options, { id, title, summary: '' }, { ...texts, poster: bytes, thumbnail: bytes });
}

async function expectKept(name: string, recording: Promise<void>): Promise<void> {
  await expect(recording).rejects.toThrow(at(name));
  expect(fs.readFileSync(at(name), 'utf8')).toBe('# Mine');
}

test('recording again replaces every file of the first recording', async () => {
  await record('talk', 'First');
  await record('talk', 'Second');
  expect(fs.readdirSync(folder).sort()).toEqual([LEDGER, ...FILES].sort());
  for (const name of FILES) expect(fs.readFileSync(at(name), 'utf8'), name).toContain('Second');
});

describe.each(FILES)('%s is kept', (name) => {
  const write = (): void => {
    fs.writeFileSync(at(name), '# Mine');
  };

  test('if the user wrote it, and nothing else is written', async () => {
    write();
    await expectKept(name, record('talk', 'First'));
    expect(fs.readdirSync(folder)).toEqual([name]);
  });

  test('if the user has edited it', async () => {
    await record('talk', 'First');
    write();
    await expectKept(name, record('talk', 'Second'));
  });

  test('if it appears during the recording', async () => {
    await expect(record('talk', 'First', write)).rejects.toThrow();
    expect(fs.readFileSync(at(name), 'utf8')).toBe('# Mine');
  });

  test('if the user has edited it in a folder without a ledger', async () => {
    await record('talk', 'First');
    fs.rmSync(at(LEDGER));
    for (const each of FILES) fs.utimesSync(at(each), 1_000, 1_000);
    write();
    await expectKept(name, record('talk', 'Second'));
  });
});

test('a folder without a ledger takes new recordings of all its videos', async () => {
  await record('talk', 'First');
  await record('other', 'First');
  fs.rmSync(at(LEDGER));
  for (const name of fs.readdirSync(folder)) fs.utimesSync(at(name), 1_000, 1_000);
  await record('talk', 'Second');
  await record('other', 'Second');
  expect(fs.readFileSync(at('index.html'), 'utf8')).not.toContain('First');
});

test.each(['index.html', 'talk.md'])(
  'the user’s %s is kept if it was restored there with its old date',
  async (name) => {
    await record('talk', 'First');
    fs.rmSync(at(LEDGER));
    fs.writeFileSync(at(name), '# Mine');
    fs.utimesSync(at(name), 1_000, 1_000);
    await expectKept(name, record('talk', 'Second'));
  },
);

test('a folder with the name of a file is reported, and a file beside the video is left alone', async () => {
  fs.mkdirSync(at('talk.png'));
  await expect(record('talk', 'First')).rejects.toThrow(at('talk.png'));
  fs.writeFileSync(at('other.webm.part'), '# Mine');
  await record('other', 'First');
  expect(fs.readFileSync(at('other.webm.part'), 'utf8')).toBe('# Mine');
});
