import { spawn } from 'node:child_process';
import { expect } from '@playwright/test';

/** The reason to skip a test that stops the recorder. */
export const NO_SIGINT = 'on Windows, Node kills a child process instead of sending it Ctrl+C';

/** What a run of the recorder wrote and how it ended. */
export interface RecorderResult {
  readonly code: number | null;
  readonly text: string;
}

/**
 * Runs `npm run record` on the built page and writes to `folder`. Sends Ctrl+C once the output matches `stopAt`.
 */
export function record(
  folder: string,
  args: readonly string[],
  stopAt?: RegExp,
  env: NodeJS.ProcessEnv = {},
): Promise<RecorderResult> {
  const program = ['scripts/record.mjs', '--built', 'dist', '--out', folder, ...args];
  return new Promise((resolve) => {
    const child = spawn(process.execPath, program, { env: { ...process.env, ...env } });
    let text = '';
    const heard = (data: Buffer): void => {
      text += data.toString();
      if (stopAt?.test(text) === true) child.kill('SIGINT');
    };
    child.stdout.on('data', heard);
    child.stderr.on('data', heard);
    child.on('close', (code) => {
      resolve({ code, text });
    });
  });
}

/** Fails with the recorder's output unless it exited with 0. */
export function expectSuccess({ code, text }: RecorderResult): void {
  expect(code, text).toBe(0);
}
