import type { ClusterConfig } from '#sim/core/model';
import { series } from '#base/i18n/words';
import type { FieldValues } from '#sim/models/common/command-definition';
import { configFormOf } from '#sim/models/config-forms';

/** What has been typed into the form of a cluster's configuration. */
export class ConfigDraft {
  private typed = $state.raw<FieldValues>({});
  private readonly form = $derived.by(() => configFormOf(this.modelId));

  readonly fields = $derived.by(() => this.form.fields(this.base));
  readonly values: FieldValues = $derived.by(() => ({
    ...Object.fromEntries(this.fields.map(({ name, start }) => [name, start])),
    ...this.form.following?.(this.typed, this.base),
    ...this.typed,
  }));
  readonly changed = $derived(this.fields.filter(({ name, start }) => this.values[name] !== start));
  private readonly parsed = $derived.by(() => this.form.parse(this.values, this.base));
  /** Null while there is a `problem`. */
  readonly config = $derived('config' in this.parsed ? this.parsed.config : null);
  readonly problem = $derived('problem' in this.parsed ? this.parsed.problem : null);

  constructor(
    private readonly modelId: string,
    private readonly base: ClusterConfig,
  ) {}

  set(name: string, value: string): void {
    this.typed = { ...this.typed, [name]: value };
  }

  /** A run's title, followed by the changes. */
  titled(title: string): string {
    const changes = this.changed.map(({ name, label }) => `${label} ${this.values[name] ?? ''}`);
    return changes.length === 0 ? title : series([title, series(changes)]);
  }
}
