import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildLibrary } from './library';

test('the library builds, and simulates a run without any other package', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'isrscope-library-'));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  await buildLibrary(process.cwd(), cwd);
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  writeFileSync(
    join(cwd, 'use.js'),
    `import { simulate } from './index.js';
    const commands = [{ type: 'produce', values: ['a'] }, { type: 'advanceClock', ms: 1000 }];
    console.log(JSON.stringify(simulate({ commands })));`,
  );
  const output = execFileSync(process.execPath, ['use.js'], { cwd, encoding: 'utf8' });
  expect(output).toContain('"highWatermark":1');
});
