import type { Findings } from '../store/findings';
import { unwrapJson } from '../wrappers/json-line';
import { hasMessage, isRow } from './damage';
import { LatestStamp } from './latest-stamp';
import { commandIn } from './prompt';
import { lastTimeIn, zoneIn } from './time';

const EXAMINED_CHARACTERS = 2000;
/** Most lines of a large input: Kafka's or Strimzi's layout, or else JSON with a time in UTC at one end. */
const ROUTINE =
  /[^\n]{0,120}?\d\d\d\d-\d\d-\d\d \d\d:\d\d:\d\d,\d\d\d(?=\]? (?:(?:INFO|DEBUG|TRACE) (?!\[?AdminClient)|(?:WARN|ERROR) (?![^\n]*AdminClient)))/y;
const JSON_TIME =
  /\{(?:"log":[^\n]*,)?"@?time(?:stamp)?":"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}(?=\d*Z")/y;
const BRACE = 123;
const LEVEL = '(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)';
/** Quoting, or the prefix of docker compose, kubectl or grep. */
const START = String.raw`^[\s>]*(?:[\w.-]+ +\| *|\[[\w./-]+\] |[\w./-]+\.log[\w.-]*:(?:\d+:)?)?`;
const TIME_OF_DAY = /\d:\d\d:\d\d/;
const STAMPED = new RegExp(
  [
    String.raw`:\d\d:\d\d.{0,120}\b${LEVEL}\b`,
    String.raw`\blevel"?[=:]`,
    String.raw`${START}["[]?(?:[\d/.-]{8,10}[ T]|[A-Z][a-z]{2} +\d\d?(?:, \d{4},?(?: @)?)? |[IWEF]\d{4} |\[\w{3} \w{3} +\d\d? )\d\d:\d\d:\d\d.*[a-z]{3}`,
  ].join('|'),
);
const UNSTAMPED = new RegExp(
  String.raw`${START}(?:\[?${LEVEL}[\]:]? +\S|\[\w+ \w*(?:[iI]d|broker)=\d|(?:\w+\.){2,12}\w+(?:Exception|Error)\b|%\d\|)|\((?:org\.apache\.)?kafka\.[\w.$]+\)\s*$`,
);
/** A tool's warnings about its own configuration or a bootstrap address say nothing about a broker. */
const TOOL_NOISE =
  /AdminClientConfig|\[AdminClient .*[Nn]ode -\d|INFO \[AdminClient (?!.*[Nn]ode \d)|\|CONFWARN\|/;
const COMMAND =
  /^\S*(?:date|kafka-[a-z]+|kcat|kafkacat|kubectl|docker|systemctl|sudo|ssh|kill|\.sh)\b/;

/** Finds the latest log lines of one file by their shape, whether or not their messages are understood. */
export class LogClock {
  /** Whether any log line has a time. It is known after `end`. */
  hasStamp = false;
  private readonly routine = new LatestStamp(ROUTINE, '');
  private readonly json = new LatestStamp(JSON_TIME, 'offset');
  /** The number of outputs at the last line with a time. Until the next output or command, lines without one continue that line. */
  private outputsAtStamp = -1;
  private readonly file: number;

  constructor(private readonly findings: Findings) {
    this.file = findings.files.length - 1;
  }

  /** Null unless it is a routine log line. One that no reader sees is no part of an output, even as JSON. */
  stampOf(
    text: string,
    codes: DataView,
    start: number,
    number: number,
    isPassed: boolean,
  ): LatestStamp | null {
    const { json, routine } = this;
    if (isPassed && codes.getUint8(start) === BRACE && json.read(text, codes, start, number))
      return json;
    return routine.read(text, codes, start, number) ? routine : null;
  }

  addRoutine(): void {
    this.outputsAtStamp = this.findings.outputs.count;
  }

  addOther(line: string, number: number): void {
    if (startsCommand(line)) this.outputsAtStamp = -1;
    if (this.outputsAtStamp === this.findings.outputs.count && !line.includes(':')) return;
    if (!line.includes('\\n') || !isOutput(line)) this.examine(line, number);
    else for (const part of line.split('\\n')) this.examine(part, number);
  }

  end(): void {
    for (const { time, zone, latestLine, lastLine } of [this.routine, this.json])
      if (lastLine > 0) for (const line of [latestLine, lastLine]) this.note(time, zone, line);
  }

  private examine(whole: string, number: number): void {
    const text = whole.slice(0, EXAMINED_CHARACTERS);
    const [, created] = /CreateTime: (\d{13})/.exec(text) ?? [];
    if (created !== undefined) {
      this.note(Number(created), 'offset', number);
      return;
    }
    const hasTime = TIME_OF_DAY.test(text);
    if (!hasTime && !isJsonLog(text) && this.outputsAtStamp === this.findings.outputs.count) return;
    if (isOutput(text)) {
      // A chat may have joined a log line to the last row.
      const rest = hasTime ? whole.lastIndexOf('Isr:') : -1;
      if (rest > 0) this.examine(whole.slice(rest), number);
      return;
    }
    if (!isLogLine(text) || TOOL_NOISE.test(text)) return;
    const time = lastTimeIn(text);
    if (time !== null) this.note(time, zoneIn(text), number);
    else this.note(unwrapJson(whole)?.time ?? null, 'offset', number);
  }

  private note(time: number | null, zone: string, line: number): void {
    const { outputs } = this.findings;
    this.hasStamp ||= time !== null;
    if (time !== null) this.outputsAtStamp = outputs.count;
    outputs.later.addLogLine({ time, zone, file: this.file, line });
  }
}

/** A prompt can show the time too. */
export function isLogLine(text: string): boolean {
  const isStamped = TIME_OF_DAY.test(text) && STAMPED.test(text);
  return (
    (isJsonLog(text) || isStamped || UNSTAMPED.test(text) || hasMessage(text)) &&
    !startsCommand(text)
  );
}

/** A log message can look like a prompt, so only the usual programs count. */
function startsCommand(text: string): boolean {
  return COMMAND.test(commandIn(text) ?? '');
}

function isJsonLog(text: string): boolean {
  return text.startsWith('{') && /"(?:message|msg|log)"/.test(text);
}

function isOutput(text: string): boolean {
  return /Topic:|PartitionCount:/.test(text) || (text.includes('isrs:') && isRow(text));
}
