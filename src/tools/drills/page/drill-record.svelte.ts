import * as v from 'valibot';
import { countSchema, diagnosisSchema, inputsSchema, type Attempt } from '../attempt';
import type { Diagnosis } from '../drill';
import { METRIC_NAMES } from '../metrics';
import { normalizedName } from '../variant';
import type { Work } from '../homework/homework-format';
import { savedNames } from '../../../app/ui/local-storage';
import { readWork, writeWork } from './saved-work.svelte';

const FORMAT = 'isrscope.drill/1';

const schema = v.object({
  inputs: inputsSchema,
  /** What is chosen so far. */
  choice: v.nullable(diagnosisSchema),
  isAnswered: v.boolean(),
  /** The first attempt that passed. It is handed in with its counts, whatever is tried afterwards. */
  solution: v.nullable(
    v.object({
      inputs: inputsSchema,
      diagnosis: diagnosisSchema,
      attempts: countSchema,
      hints: countSchema,
    }),
  ),
  /** The open charts, once they differ from the default. */
  metrics: v.optional(v.pipe(v.array(v.picklist(METRIC_NAMES)), v.readonly())),
  hints: countSchema,
  /** Of the current attempt. */
  wrongRequests: countSchema,
  earlierAttempts: countSchema,
});

type Saved = v.InferOutput<typeof schema>;

const FRESH = { inputs: [], choice: null, isAnswered: false, wrongRequests: 0 } as const;

function read(key: string): Saved {
  return readWork(key, schema) ?? { ...FRESH, solution: null, hints: 0, earlierAttempts: 0 };
}

/** What someone has done in one variant of a drill. It survives a reload. */
export class DrillRecord {
  saved: Saved;
  private readonly key: string;

  /** `scope` keeps a homework's attempts apart from practice. */
  constructor(
    readonly drill: string,
    readonly variant: string,
    scope = 'practice',
  ) {
    this.key = [FORMAT, scope, drill, normalizedName(variant)].join(' ');
    this.saved = $state.raw(read(this.key));
  }

  get attempt(): Attempt {
    return { drill: this.drill, variant: this.variant, inputs: this.saved.inputs };
  }

  /** Null until it is final. */
  get diagnosis(): Diagnosis | null {
    return this.saved.isAnswered ? this.saved.choice : null;
  }

  get counts(): { readonly attempts: number; readonly hints: number } {
    const { inputs, isAnswered, hints, wrongRequests, earlierAttempts } = this.saved;
    return {
      attempts: earlierAttempts + wrongRequests + Number(isAnswered || inputs.length > 0),
      hints,
    };
  }

  get work(): Extract<Work, { kind: 'drill' }> {
    const { drill: id, variant, diagnosis, counts, saved } = this;
    return {
      kind: 'drill',
      id,
      variant,
      inputs: saved.inputs,
      diagnosis,
      ...counts,
      ...saved.solution,
    };
  }

  update(change: Partial<Saved>): void {
    this.saved = { ...this.saved, ...change };
    writeWork(this.key, this.saved);
  }

  /** Takes over what another tab has done. */
  readonly follow = ({ key }: StorageEvent): void => {
    if (key === this.key) this.saved = read(key);
  };

  readonly tryAgain = (): void => {
    this.update({ ...FRESH, earlierAttempts: this.counts.attempts });
  };
}

/** How far practice has come in any variant of a drill. */
export function practiceOf(drill: string): 'solved' | 'begun' | null {
  const records = savedNames(`${FORMAT} practice ${drill} `).map(read);
  if (records.some(({ solution }) => solution !== null)) return 'solved';
  return records.some(({ inputs, isAnswered }) => isAnswered || inputs.length > 0) ? 'begun' : null;
}
