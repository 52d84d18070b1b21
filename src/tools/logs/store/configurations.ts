import { configuredValues, type Configured } from '../../check/settings-text/configured';
import { findSettings, type Finding } from '../../check/settings-text/findings';
import { LIMITS } from '../limits';

const NAMES = { minIsr: 'minIsr', uncleanElection: 'unclean' } as const;
type Key = keyof typeof NAMES;

/** Gives configuration files to the check's settings reader, which knows the scope of each value. */
export class Configurations {
  private text: string | null = '';
  private size = 0;
  private readonly files = new Set<number>();
  private readonly findings: Finding[] = [];
  private readonly values = new Map<Key, ReadonlyMap<string | null, Configured>>();

  /** Takes the next lines of the open file. */
  push(lines: string): void {
    this.text =
      this.text === null || this.text.length + lines.length > LIMITS.configurationCharacters
        ? null
        : this.text + lines;
  }

  endFile(file: number, name: string, isConfiguration: boolean): void {
    const { text } = this;
    this.text = '';
    if (
      !isConfiguration ||
      text === null ||
      this.size + text.length > LIMITS.allConfigurationCharacters
    )
      return;
    this.size += text.length;
    const findings = findSettings(text, name);
    if (findings.some(({ scope }) => scope === 'unreadable')) return;
    this.files.add(file);
    // A copy, because a slice of the text would keep all of it in memory.
    this.findings.push(...(JSON.parse(JSON.stringify(findings)) as Finding[]));
    this.values.clear();
  }

  has(file: number): boolean {
    return this.files.has(file);
  }

  find(key: Key, topic: string | null): Configured | undefined {
    const values = this.values.get(key) ?? configuredValues(this.findings, NAMES[key]);
    this.values.set(key, values);
    return values.get(topic) ?? values.get(null);
  }
}
