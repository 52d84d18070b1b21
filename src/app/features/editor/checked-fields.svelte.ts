import { capitalized, ended } from '#i18n/words';

interface Source<Fields> {
  readonly saved: () => Fields;
  /** Changes when something else replaces what is saved, such as Undo. */
  readonly version: () => string;
  /** Resolves with why they are wrong, or with null once they are saved. `changed` names the input. */
  readonly save: (fields: Fields, changed: string) => Promise<string | null>;
}

/** Inputs that are right or wrong only together, such as a range. They are saved at each change that leaves them right. */
export class CheckedFields<Fields extends object> {
  private typed = $state.raw<{ fields: Fields; problem: string | null; version: string }>();

  constructor(private readonly source: Source<Fields>) {}

  private get shown() {
    return this.typed?.version === this.source.version() ? this.typed : undefined;
  }

  get current(): Fields {
    return this.shown?.fields ?? this.source.saved();
  }

  /** Why they are not saved, as a sentence. */
  get problem(): string | null {
    const problem = this.shown?.problem ?? null;
    return problem && capitalized(ended(problem.replace(/[.。]$/, '')));
  }

  async change(part: Partial<Fields>): Promise<void> {
    const typed = {
      fields: { ...this.current, ...part },
      problem: this.shown?.problem ?? null,
      version: this.source.version(),
    };
    this.typed = typed;
    const problem = await this.source.save(typed.fields, Object.keys(part).join());
    if (this.typed === typed) this.typed = { ...typed, problem };
  }
}
