/** What a browser keeps of one homework: the student's name, and their work under that name. */
import * as v from 'valibot';
import { countSchema, nameSchema } from '../../attempt';
import { normalizedName } from '../../variant';
import { codeOf, type Homework, type Task, type Work } from '../../homework/homework-format';
import { DrillRecord } from '../drill-record.svelte';
import { readWork, writeWork } from '../saved-work.svelte';

const FORMAT = 'isrscope.homework/1';

const challengeSchema = v.object({
  moves: v.array(v.unknown()),
  attempts: countSchema,
  hints: countSchema,
  /** Every attempt is a run of its own. */
  runId: v.string(),
  /** Keeps later attempts from replacing the moves. It is never handed in. */
  isSolved: v.boolean(),
});

type ChallengeRecord = v.InferOutput<typeof challengeSchema>;

export class Student {
  private readonly scope: string;

  /** `code` is that of the homework's link, which ends with its digest. */
  constructor(code: string) {
    this.scope = code.split('.').at(-1) ?? '';
  }

  /** Empty until one is entered. */
  readName(): string {
    return readWork(`${FORMAT} ${this.scope}`, nameSchema) ?? '';
  }

  saveName(name: string): void {
    writeWork(`${FORMAT} ${this.scope}`, name);
  }

  /** Whether a key of the browser's storage belongs to this homework. */
  owns(key: string): boolean {
    return key.split(' ')[1] === this.scope;
  }

  drill(id: string, name: string): DrillRecord {
    return new DrillRecord(id, name, this.scope);
  }

  challenge(id: string): ChallengeRecord {
    const fresh = { moves: [], attempts: 0, hints: 0, runId: '', isSolved: false };
    return readWork(this.keyOf(id), challengeSchema) ?? fresh;
  }

  updateChallenge(id: string, change: (record: ChallengeRecord) => Partial<ChallengeRecord>): void {
    const record = this.challenge(id);
    writeWork(this.keyOf(id), { ...record, ...change(record) });
  }

  submissionCode({ title, tasks }: Homework, name: string): Promise<string> {
    const work = tasks.map((task) => this.workOn(task, name));
    return codeOf({ format: 'isrscope-submission/1', title, name, work });
  }

  private workOn({ kind, id }: Task, name: string): Work {
    if (kind === 'drill') return this.drill(id, name).work;
    const { moves, attempts, hints } = this.challenge(id);
    return { kind, id, moves, attempts, hints };
  }

  private keyOf(id: string): string {
    return [FORMAT, this.scope, id, normalizedName(this.readName())].join(' ');
  }
}
