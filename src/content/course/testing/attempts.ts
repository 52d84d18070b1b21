/** Attempts at a challenge, as commands. */
import type { Command } from '#core/command';

export const produce = (acks: string, more = {}): Command => ({
  type: 'produce',
  acks,
  values: ['x'],
  ...more,
});
export const act = (
  type: 'pause' | 'resume' | 'crash' | 'start' | 'disconnect' | 'reconnect',
  node: number,
): Command => (type === 'disconnect' ? { type, node, holds: true } : { type, node });
export const shutDown = (broker: number): Command => ({ type: 'shutdown', broker });

export interface Attempts {
  /** Solutions in which every move counts. The first follows the hint. */
  readonly right: Command[][];
  /** Solutions with a needless move. */
  readonly detours?: Command[][];
  /** Plausible attempts that do not solve the challenge. */
  readonly wrong: Command[][];
  /** First moves that change nothing for the goal, and that set the attempt back. */
  readonly neutral?: Command;
  readonly setback: Command;
}
