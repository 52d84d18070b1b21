import type { Findings } from '../store/findings';
import { kindOfLine } from './harmless-lines';

/** Finds the first line after a file's last output that is neither understood nor known to be harmless. */
export class TrailingLines {
  private first: number | null = null;
  private outputsAtFirst = -1;
  private hasPrompt = false;
  private readonly before: { readonly outputs: number; readonly recognisedLines: number };

  constructor(
    private readonly findings: Findings,
    private readonly file: number,
  ) {
    this.before = { outputs: findings.outputs.count, recognisedLines: findings.recognisedLines };
  }

  add(text: string, number: number): void {
    const { count } = this.findings.outputs;
    const kind = kindOfLine(text);
    this.hasPrompt ||= kind === 'harmlessCommand' || kind === 'unknownCommand';
    if (kind.startsWith('harmless') || this.outputsAtFirst === count) return;
    this.first = number;
    this.outputsAtFirst = count;
  }

  /** A log or a configuration in a file of its own has many unknown lines, which are a part of it. */
  end(isLog: boolean): void {
    const { outputs, recognisedLines } = this.findings;
    if (this.first === null || this.outputsAtFirst !== outputs.count) return;
    const isSession = this.hasPrompt || outputs.count > this.before.outputs;
    if (isSession || (!isLog && recognisedLines === this.before.recognisedLines))
      outputs.later.add('unknownLine', this.file, this.first);
  }
}
