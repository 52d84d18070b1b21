import type { Outputs } from '../store/outputs';
import { isLogLine } from './log-clock';
import { processChangesIn } from './process-changes';
import { commandIn } from './prompt';
import type { UnknownLines } from './unknown-lines';

/** A command can be wrapped, or continued with backslashes, over this many lines and characters. */
const LINES_MAX = 24;
const CHARACTERS_MAX = 2000;
const OTHER_TOOL = /kafka-(?:configs|consumer|log-dirs|features|metadata)/;
const SELECTOR = String.raw`(?:[efz]?grep|rg|head|tail|awk|sed|cut|findstr|Select-String)\b`;
const FILTER = new RegExp(
  String.raw`[\s-]-(?:under-|unavailable|at-min|topic|exclude-internal)|\|\s*${SELECTOR}`,
);
const SELECTS = new RegExp(String.raw`(?:^|\|\s*)${SELECTOR}`);
const TOPIC_NAME = /^[\w.][\w.-]{0,248}$/;

/** Reads what the commands in one file's terminal session say about the outputs around them. */
export class ShellCommands {
  /** The last command without its prompt, and the lines below it, which may continue it. */
  private lines: string[] = [];
  private listsTopics = false;

  constructor(
    private readonly outputs: Outputs,
    private readonly file: number,
    private readonly unknown: UnknownLines,
  ) {}

  /** Takes a line that no reader has recognised. */
  add(line: string, number: number): void {
    if (isLogLine(line.slice(0, CHARACTERS_MAX)) && !line.includes('kafka-topics')) return;
    // Chat and mail turn two hyphens into a dash.
    const text = line
      .slice(0, CHARACTERS_MAX)
      .replace(/^[\s>`]+/, '')
      .replace(/[—–]/g, '--')
      .trimEnd();
    const command = commandIn(text);
    if (this.listsTopics && TOPIC_NAME.test(text)) {
      this.outputs.expectTopic(text);
      return;
    }
    this.unknown.add(text, command, number);
    if (text.endsWith('?')) return;
    this.followProcesses(text, number);
    const isOpen = this.lines.length > 0;
    if (
      command !== null ||
      /kafka-topics(?!-)/.test(text) ||
      (!isOpen && text.includes('--describe'))
    ) {
      this.lines = [command ?? text];
      this.outputs.command = command ?? text;
      if (SELECTS.test(command ?? text)) this.outputs.noteSelection(number);
    } else if (isOpen) this.lines.push(text);
    else return;
    this.interpret();
  }

  /** A recognised line may be the part of a command that has a setting. */
  addSetting(line: string, number: number): void {
    if (line.includes('--config')) this.add(line, number);
  }

  /** A recognised line ends the command above it. */
  end(): void {
    if (this.lines.length > 0) this.lines = [];
    this.listsTopics = false;
  }

  private followProcesses(text: string, line: number): void {
    const { outputs, file } = this;
    for (const { kind, targets } of processChangesIn(text)) {
      for (const target of targets) {
        if (kind === 'stop') outputs.stops.stop(target, line);
        else outputs.stops.start(target);
      }
      if (kind === 'start') continue;
      outputs.changeLine = line;
      outputs.later.add({ kind: 'possibleChange', file, line, affects: 'unlessNewer' });
    }
  }

  private interpret(): void {
    // A terminal wraps inside a word, and mail between words.
    const spaced = this.lines.join(' ');
    const command = `${this.lines.join('')}\n${spaced}`;
    if (this.lines.length >= LINES_MAX || spaced.length >= CHARACTERS_MAX) this.lines = [];
    this.listsTopics = /kafka-topics.{0,400}--list\b/.test(command);
    if (OTHER_TOOL.test(command) && !command.includes('kafka-topics')) return;
    if (/[\s-]-describe|kcat|kafkacat/.test(command) && !this.outputs.isSaved)
      this.outputs.changeLine = null;
    if (/[\s-]-describe/.test(command)) this.outputs.announce(FILTER.test(command));
  }
}
