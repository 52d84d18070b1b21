import type { Doubt } from '../evidence';
import { isGivenBefore, isProvenBefore, type Moment } from './moment';

type Position = Pick<Moment, 'file' | 'line'>;

interface SessionLine extends Position {
  readonly kind: 'possibleChange' | 'knownMessage' | 'unknownLine' | 'emptyFile';
  /** The outputs that it puts in doubt: those above it in its file, also those of other files unless they are newer, or all. */
  readonly affects: 'above' | 'unlessNewer' | 'all';
}

/** The lines that put an output in doubt unless it is newer than they are. */
export class LaterLines {
  /** The last of each kind in each file. */
  private readonly sessionLines = new Map<string, SessionLine>();
  /** The latest time and the last position of the log lines in each zone, and of those without a time. */
  private readonly logEnds = new Map<string | null, Moment & { readonly latest: Position }>();

  constructor(private readonly files: readonly string[]) {}

  addLogLine(moment: Moment): void {
    const { time, zone, file, line } = moment;
    const key = time === null ? null : zone;
    const old = this.logEnds.get(key);
    const isLatest = old === undefined || (time ?? Infinity) > (old.time ?? 0);
    this.logEnds.set(key, {
      time: isLatest ? time : old.time,
      zone,
      file,
      line: old?.file === file ? Math.max(line, old.line) : line,
      latest: isLatest ? moment : old.latest,
    });
  }

  add(line: SessionLine): void {
    this.sessionLines.set(`${line.kind} ${line.file}`, line);
  }

  /** `isOrdered`: the user says that the output is newer than the input before it. */
  doubtsAbout(output: Moment, isOrdered: boolean): Doubt[] {
    const log = [...this.logEnds.values()].find(
      (end) => !isProvenBefore(end, output) && !(isOrdered && isGivenBefore(end, output)),
    );
    const others = [...this.sessionLines.values()].filter(({ file, line, affects }) => {
      if (affects === 'all') return true;
      if (file === output.file) return line >= output.line;
      return affects === 'unlessNewer' && (file > output.file || !isOrdered);
    });
    // An unknown line can be dismissed, so it must not hide a doubt of another kind.
    const other = others.find(({ kind }) => kind !== 'unknownLine') ?? others[0];
    return [
      ...(log === undefined ? [] : [this.doubtAt('laterLogs', log.latest)]),
      ...(other === undefined ? [] : [this.doubtAt(other.kind, other)]),
    ];
  }

  doubtAt(kind: Doubt['kind'], { file, line }: Position): Doubt {
    return { kind, position: { file: this.files[file] ?? '', line } };
  }
}
