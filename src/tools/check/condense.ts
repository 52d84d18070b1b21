import type { Moment } from './result';

const ROUTINE: ReadonlySet<Moment['kind']> = new Set(['restart', 'isrChanged', 'leaderChanged']);

/** Keeps the appends of lost records only, and makes one moment of each restart in which nothing happens to a record. */
export function condensed(moments: readonly Moment[]): readonly Moment[] {
  const lost = moments.find((moment) => moment.kind === 'settled')?.lost ?? [];
  const parts: Moment[][] = [];
  for (const moment of moments) {
    if (moment.kind === 'appended' && !lost.includes(moment.value)) continue;
    const part = parts.at(-1);
    if (part === undefined || moment.kind === 'shutdown' || moment.kind === 'settled')
      parts.push([moment]);
    else part.push(moment);
  }
  return parts.flatMap(mergedRestart);
}

function mergedRestart(part: readonly Moment[]): readonly Moment[] {
  const [first, ...rest] = part;
  const last = rest.at(-1);
  if (first?.kind !== 'shutdown' || last === undefined) return part;
  if (!rest.every(({ kind }) => ROUTINE.has(kind))) return part;
  const elections = rest.filter((moment) => moment.kind === 'leaderChanged');
  if (elections.some(({ leader, unclean }) => leader === null || unclean)) return part;
  const newLeader = elections.at(-1)?.leader ?? null;
  const { command, atMs } = last;
  return [{ kind: 'cleanRestart', broker: first.broker, newLeader, command, atMs }];
}
