/** What a browser keeps of one homework: the student's name, and their work under that name. */
import * as v from 'valibot';
import { countSchema, nameSchema } from '../../attempt';
import { normalizedName } from '../../variant';
import type { Homework, Submission, Task, Work } from '../../homework/homework-format';
import { DrillRecord } from '../drill-record';
import { parseSaved } from '#app/ui/saved-work/parse';
import { savedWork } from '#app/ui/saved-work/store.svelte.ts';

export const HOMEWORK_FORMAT = 'isrscope.homework/1';

const SUBMISSION_FORMATS = {
  'isrscope-homework/1': 'isrscope-submission/1',
  'isrscope-homework/2': 'isrscope-submission/2',
} as const;

export const challengeSchema = v.object({
  moves: v.array(v.unknown()),
  attempts: countSchema,
  hints: countSchema,
  /** Every attempt is a run of its own. */
  runId: v.string(),
  /** Keeps later attempts from replacing the moves. It is never handed in. */
  isSolved: v.boolean(),
});

type ChallengeRecord = v.InferOutput<typeof challengeSchema>;

function parseChallenge(text: string | null): ChallengeRecord {
  const fresh = { moves: [], attempts: 0, hints: 0, runId: '', isSolved: false };
  return parseSaved(text, challengeSchema) ?? fresh;
}

/** Joins the records of two browsers. A solution comes first, and then this browser's attempt. Both attempts remain as runs. */
export function combineChallenges(ourText: string, theirText: string): string {
  const [ours, theirs] = [parseChallenge(ourText), parseChallenge(theirText)];
  if (ours.isSolved) return ourText;
  if (theirs.isSolved) return theirText;
  return JSON.stringify({
    ...(ours.moves.length === 0 ? theirs : ours),
    attempts: Math.max(ours.attempts, theirs.attempts),
    hints: Math.max(ours.hints, theirs.hints),
  });
}

export class Student {
  private readonly scope: string;

  /** `code` is that of the homework's link, which ends with its digest. */
  constructor(code: string) {
    this.scope = code.split('.').at(-1) ?? '';
  }

  /** Empty until one is entered. */
  readName(): string {
    return parseSaved(savedWork.read(`${HOMEWORK_FORMAT} ${this.scope}`), nameSchema) ?? '';
  }

  saveName(name: string): void {
    savedWork.update(`${HOMEWORK_FORMAT} ${this.scope}`, () => JSON.stringify(name));
  }

  drill(homework: Homework, id: string, name: string): DrillRecord {
    return new DrillRecord(id, name, this.scope, homework);
  }

  /** Whether a solution of the challenge is stored. */
  hasSolved(id: string): boolean {
    return parseChallenge(savedWork.readSettled(this.keyOf(id))).isSolved;
  }

  /** Does nothing once the challenge is solved. */
  updateChallenge(id: string, change: (record: ChallengeRecord) => Partial<ChallengeRecord>): void {
    savedWork.update(this.keyOf(id), (text) => {
      const record = parseChallenge(text);
      return record.isSolved ? text : JSON.stringify({ ...record, ...change(record) });
    });
  }

  submission(homework: Homework, name: string): Submission {
    const { format, title, tasks } = homework;
    const work = tasks.map((task) => this.workOn(homework, task, name));
    return { format: SUBMISSION_FORMATS[format], title, name, work };
  }

  private workOn(homework: Homework, { kind, id }: Task, name: string): Work {
    if (kind === 'drill') return this.drill(homework, id, name).work;
    const { moves, attempts, hints } = parseChallenge(savedWork.read(this.keyOf(id)));
    return { kind, id, moves, attempts, hints };
  }

  private keyOf(id: string): string {
    return [HOMEWORK_FORMAT, this.scope, id, normalizedName(this.readName())].join(' ');
  }
}
