import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { DRILLS } from '../content/drills';
import {
  challengeWork,
  DRILL,
  drillWork,
  LESSON,
  SOLUTION,
  submissionLink,
} from '../worker/testing/submissions';
import { cli } from '#hosts/cli/testing/terminal';

const folder = await mkdtemp(join(tmpdir(), 'isrscope-drills-'));
afterAll(() => rm(folder, { recursive: true }));

describe('isrscope drill', () => {
  test('lists the ids, one to a line', async () => {
    const { code, lines } = await cli(['drill', '--list']);
    expect({ code, lines }).toEqual({ code: 0, lines: DRILLS.map(({ id }) => id) });
  });

  test('writes the files of the variant that the name decides', async () => {
    const out = join(folder, 'new', 'drill');
    expect((await cli(['drill', DRILL.id, '--variant', 'Ada', '--out', out])).code).toBe(0);
    const read = (name: string) => readFile(join(out, name), 'utf8');
    expect(JSON.parse(await read('answer.json'))).toEqual(drillWork('Ada').diagnosis);
    expect(await read('describe.txt')).toMatch(/Partition: 0\s+Leader: \d/);
    expect(await read('metrics.csv')).toMatch(/^time,seconds,node,.*UnderReplicatedPartitions/);
    expect(await read('controller/controller.log')).toContain('session has timed out');
  });

  test('replaces the files of another variant, but none of the user’s', async () => {
    const out = join(folder, 'again');
    const write = (variant: string) => cli(['drill', DRILL.id, '--variant', variant, '--out', out]);
    expect([(await write('Ada')).code, (await write('Bob')).code]).toEqual([0, 0]);
    const mine = join(out, 'broker-1', 'server.log');
    await writeFile(mine, 'mine');
    const { code, stderr } = await write('Ada');
    expect([code, await readFile(mine, 'utf8')]).toEqual([2, 'mine']);
    expect(stderr).toContain(mine);
  });

  test.each([
    [[], 'Name one drill.'],
    [['crash', '--out', folder], 'isrscope drill --list'],
    [[DRILL.id], '--out'],
    [[DRILL.id, '--variant', ' ', '--out', folder], 'Give --variant'],
  ])('rejects wrong arguments, case %#', async (args, message) => {
    const { code, stderr } = await cli(['drill', ...args]);
    expect(code).toBe(2);
    expect(stderr).toContain(message);
  });
});

describe('isrscope grade', async () => {
  const HEADER = 'name,task,solved,attempts,hints,points';
  const zoe = await submissionLink('Zoë', challengeWork(SOLUTION));
  const zoeRow = `Zoë,${LESSON},yes,1,0,1`;

  test('prints a row for each task, and keeps a name as text', async () => {
    const other = await submissionLink('=A1', challengeWork([]), drillWork('Bo'));
    const own = await submissionLink('Zoë', challengeWork(SOLUTION), drillWork('Zoë'));
    const { code, lines } = await cli(['grade', '-'], [own.slice(0, -3), other, own].join('\n'));
    expect(code).toBe(0);
    expect(lines).toEqual([
      HEADER,
      ',,damaged,,,0',
      `'=A1,${LESSON},no,1,0,0`,
      `'=A1,${DRILL.id},wrong-name,2,1,0`,
      zoeRow,
      `Zoë,${DRILL.id},yes,2,1,1`,
    ]);
  });

  const form = `"Timestamp","Your name","Link"\r\n"2025/01/01","Zoë","${zoe}"\r\n`;
  test.each([
    ['UTF-8 with a mark', Buffer.from(`\ufeff${form}`)],
    ['UTF-16LE', Buffer.from(`\ufeff${form}`, 'utf16le')],
    ['UTF-16BE', Buffer.from(`\ufeff${form}`, 'utf16le').swap16()],
    ['Windows-1252', Buffer.from(form, 'latin1')],
    ['a wrapped mail', `Dear teacher,\r\n> ${zoe.replaceAll(/.{60}/g, '$&\r\n> ')}\r\nZoë`],
  ])('reads %s', async (_, input) => {
    expect((await cli(['grade', '-'], input)).lines).toEqual([HEADER, zoeRow]);
  });

  test('names the files that it cannot read, and grades the others', async () => {
    const [good, binary] = [join(folder, 'zoe.txt'), join(folder, 'class.xlsx')];
    await writeFile(good, zoe);
    await writeFile(binary, Buffer.from('PK\u0003\u0004\u0000\u0000'));
    const { code, lines, stderr } = await cli([
      'grade',
      join(folder, 'none'),
      folder,
      binary,
      good,
    ]);
    expect({ code, lines }).toEqual({ code: 2, lines: [HEADER, zoeRow] });
    expect(stderr).toMatch(/no such file.*\n.*is a folder.*\n.*class\.xlsx/);
  });

  test('fails without a file or without a link', async () => {
    expect((await cli(['grade'])).code).toBe(2);
    expect(await cli(['grade', '-'], 'Hello')).toMatchObject({ code: 2, stdout: '' });
  });
});
