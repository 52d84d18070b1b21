/** The essay's requests. Their runs are replayed for one response, and never opened or stored. */
import type { Trial } from '#content/essay/bad-days';
import type { Design } from '#content/essay/design';
import type { Shown } from '#content/essay/figures';
import type { RunContext } from '../runs/run-context';
import { outcomesOf } from './replay';
import { storyOf } from './story';

export async function story(
  _context: RunContext,
  { trial, shown }: { trial: Trial; shown: Shown },
) {
  return { type: 'story', story: await storyOf(trial, shown) } as const;
}

export async function badDays(_context: RunContext, { design }: { design: Design }) {
  return { type: 'badDays', outcomes: await outcomesOf(design) } as const;
}
