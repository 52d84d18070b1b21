import { existsSync, readFileSync } from 'node:fs';

const STATUS = '/proc/self/status';

/**
 * The largest resident size of this process so far, in MB. On Linux, `maxRSS` starts at the size of the process that
 * started this one, while `VmHWM` starts anew with the program.
 */
export function peakMegabytes() {
  const [, own] = existsSync(STATUS)
    ? (/^VmHWM:\s*(\d+) kB/m.exec(readFileSync(STATUS, 'utf8')) ?? [])
    : [];
  return (Number(own ?? process.resourceUsage().maxRSS) * 1_024) / 1e6;
}
