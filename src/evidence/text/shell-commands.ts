import type { Outputs } from '../store/outputs';
import { isLogLine } from './log-clock';
import { commandIn } from './prompt';
import type { UnknownLines } from './unknown-lines';

/** A command can be wrapped, or continued with backslashes, over this many lines and characters. */
const LINES_MAX = 24;
const CHARACTERS_MAX = 2000;
const STOPS_MAX = 1000;
const OTHER_TOOL = /kafka-(?:configs|consumer|log-dirs|features|metadata)/;
const SELECTOR = String.raw`(?:[efz]?grep|rg|head|tail|awk|sed|cut|findstr|Select-String)\b`;
const FILTER = new RegExp(
  String.raw`[\s-]-(?:under-|unavailable|at-min|topic|exclude-internal)|\|\s*${SELECTOR}`,
);
const SELECTS = new RegExp(String.raw`(?:^|\|\s*)${SELECTOR}`);
const TOPIC_NAME = /^[\w.][\w.-]{0,248}$/;
const CHANGES_CLUSTER = new RegExp(
  [
    /\b(?:(?:systemctl|supervisorctl|docker|podman)\b.{0,80}|(?:service |init\.d\/)\S{1,80}) (?:stop|restart|kill|pause|rm|down)\b(?!:)/,
    /\b(?:kubectl|oc|k) (?:.{0,80} )?(?:delete|drain|scale|restart) /,
    /\b(?:pkill|killall|xargs kill)\b|\bkill [-\d$`]/,
    /(?:^|[$#] ?|\b(?:sudo|systemctl|ssh \S{1,80}) ["']?)(?:reboot|poweroff|shutdown)(?: -| now|["']?$)/,
    /kafka-server-stop|kafka-reassign.{0,400}--execute|kafka-topics.{0,400}--(?:create|alter)/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
/** What systemd, Kubernetes, Docker and `nc` print for a process that is not running. */
const DOWN =
  /\bActive: (?:failed|inactive|(?:de)?activating)|\b0\/\d +(?!Completed)[A-Z]|\d\/\d +(?:CrashLoop|Terminating|Error|OOM)|\b(?:Exited|Restarting) \(\d|\bContainer \S+ +(?:Stopped|Killed)|^(?:nc|Ncat): .*(?:refused|timed out|No route)/;
/** Such a change is complete when its command returns, so an output below it shows the result. */
const COMPLETES = /(?<!rollout) restart\b|kafka-(?:reassign|topics)/;
const STARTS =
  /\b(?:systemctl|supervisorctl|docker|podman|service|init\.d)\b.{0,80} (?:(?:re)?start|unpause|up)\b|kafka-server-start/;

/** Reads what the commands in one file's terminal session say about the outputs around them. */
export class ShellCommands {
  /** The last command without its prompt, and the lines below it, which may continue it. */
  private lines: string[] = [];
  private listsTopics = false;
  /** The line of the last change that no query has followed. */
  private changeLine: number | null = null;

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
      this.followFiles(command ?? text);
      if (SELECTS.test(command ?? text)) this.outputs.noteSelection(number);
    } else if (isOpen) this.lines.push(text);
    else return;
    this.interpret();
  }

  /** A recognised line ends the command above it. It may be the part of that command that has a setting. */
  addRecognised(line: string, number: number): void {
    if (line.includes('--config')) this.add(line, number);
    if (this.lines.length > 0) this.lines = [];
    this.listsTopics = false;
  }

  private followProcesses(text: string, number: number): void {
    const { outputs } = this;
    const isDown = DOWN.test(text);
    if (isDown || CHANGES_CLUSTER.test(text)) {
      this.changeLine = number;
      outputs.later.add({
        kind: 'possibleChange',
        file: this.file,
        line: number,
        affects: 'unlessNewer',
      });
      if ((isDown || !COMPLETES.test(text)) && outputs.stops.size < STOPS_MAX)
        outputs.stops.set(targetOf(text), number);
    }
    if (!isDown && STARTS.test(text)) outputs.stops.delete(targetOf(text));
  }

  /** A file that is printed after a change may have been saved before it. */
  private followFiles(command: string): void {
    const { outputs } = this;
    if (/--describe|kcat|kafkacat/.test(command)) this.changeLine = null;
    outputs.command = command;
    if (outputs.isSaved && this.changeLine !== null) outputs.stops.set('file', this.changeLine);
    else outputs.stops.delete('file');
  }

  private interpret(): void {
    // A terminal wraps inside a word, and mail between words.
    const spaced = this.lines.join(' ');
    const command = `${this.lines.join('')}\n${spaced}`;
    if (this.lines.length >= LINES_MAX || spaced.length >= CHARACTERS_MAX) this.lines = [];
    this.listsTopics = /kafka-topics.{0,400}--list\b/.test(command);
    if (OTHER_TOOL.test(command) && !command.includes('kafka-topics')) return;
    if (/[\s-]-describe/.test(command)) this.outputs.announce(FILTER.test(command));
  }
}

/** Equal for the commands that stop and start one broker, going by the numbers in its name and its host's. */
function targetOf(text: string): string {
  return [...new Set(text.match(/kafka|(?<=[a-z]-?)\d+/g))].sort().join();
}
