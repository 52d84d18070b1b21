import { capitalized, ended } from '../../../i18n/words';

interface Typed<Fields> {
  readonly fields: Fields;
  readonly problem: string | null;
  /** The saved fields once these were checked; null until then. */
  readonly over: string | null;
}

/**
 * Inputs that are right or wrong only together, such as a range. They are saved at each change that leaves them right,
 * and show what was typed until something else, such as Undo, changes what is saved.
 */
export class CheckedFields<Fields extends object> {
  private typed = $state.raw<Typed<Fields> | null>(null);

  constructor(
    private readonly saved: () => Fields,
    /** Resolves with why they are wrong, or with null once they are saved. `changed` names the input, for Undo. */
    private readonly save: (fields: Fields, changed: string) => Promise<string | null>,
  ) {}

  private get shown(): Omit<Typed<Fields>, 'over'> {
    const [{ typed }, fields] = [this, this.saved()];
    return typed !== null && [null, JSON.stringify(fields)].includes(typed.over)
      ? typed
      : { fields, problem: null };
  }

  get current(): Fields {
    return this.shown.fields;
  }

  /** Why they are not saved, as a sentence. */
  get problem(): string | null {
    const { problem } = this.shown;
    return problem && capitalized(ended(problem));
  }

  async change(part: Partial<Fields>): Promise<void> {
    const fields = { ...this.current, ...part };
    this.typed = { fields, problem: this.shown.problem, over: null };
    const problem = await this.save(fields, Object.keys(part).join());
    if (this.typed.fields === fields)
      this.typed = { fields, problem, over: JSON.stringify(this.saved()) };
  }
}
