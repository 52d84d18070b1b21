import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** The peak that a new process reports after it has filled so many MB. */
function peakAfterFilling(megabytes: number): number {
  const module = JSON.stringify(new URL('peak-memory.mjs', import.meta.url).href);
  const program = `Buffer.alloc(${megabytes}e6, 1); console.log(String((await import(${module})).peakMegabytes()))`;
  const args = ['--input-type=module', '--eval', program];
  return Number(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

test('a sample’s peak memory is its own, and not that of the process that started it', () => {
  const held = Buffer.alloc(300e6, 1);
  expect(peakAfterFilling(0)).toBeLessThan(held.length / 2e6);
  expect(peakAfterFilling(200)).toBeGreaterThan(200);
});
