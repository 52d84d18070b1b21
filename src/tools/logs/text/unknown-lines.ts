// Which unrecognized lines are a doubt:
// - Below an output, or in another file that is neither a log nor a configuration, every line is. The exceptions are a
//   setting, a date, a greeting or signature, a plain question about a restart, and cat, grep or a query with Kafka's
//   tools.
// - Above an output, a command or what it printed is if it reports an outage or a failure, is a sentence that a start
//   printed, or stops a process that is not started again through the same program and that no ISR newly lacks.
// - Above an output, three or more words that no command printed are, and so is one such as "down" or "stale", unless
//   they only greet, introduce the output or ask about a restart.

import { messageIn } from '../known-messages/match';
import type { Findings } from '../store/findings';
import { processChangesIn } from './process-changes';
import { isNeutral, isRemark, isReport } from './prose';
import { isBareDate } from './time';

const READ_ONLY_TOOL =
  /^(?:sudo )?(?:date|cat|less|more|head|tail|[efz]?grep|wc|sort|jq|journalctl|ls|cd|pwd|clear|exit|logout)(?: |$)|^(?:sudo )?(?:kubectl|oc|docker)\b.{0,80} logs |^(?:(?:sudo|ssh|kubectl|oc|docker)\b(?:(?! \.\/\S+ |\.sh )[^#])* )?\S*(?:kafka-(?:topics|configs|log-dirs|broker-api-versions)(?!-)|kafka-cluster(?:\.sh|\.bat)? list-endpoints|kcat|kafkacat)\b/;
const CHANGING_OPTION = /--(?:create|alter|delete|add-config|execute)/;
const OPTION = /(?:^|\s)--?[a-z]/;
/** What these print is recognized, so any other text below them was added by someone. */
const QUERY = /^date\b|kafka-(?:topics|log-dirs|broker-api-versions)|list-endpoints|kcat|kafkacat/;
/** What ssh, sudo, kubectl, Compose, Java and `time` print around a tool's output. */
const NOISE =
  /^(?:Connection to \S+ closed|Warning: Permanently added|\[sudo\] password|Default(?:ed|ing) container|Unable to use a TTY|SLF4J|log4j:WARN|OpenJDK |Picked up \w+_OPTIONS|(?:real|user|sys)\s+\d+m|[\u2714 ]*Container \S+ +(?:Start(?:ed|ing)|Restarting|Running|Healthy)\b)/;
/** An empty prompt, a count of none, a frame of a stack trace, or a chat's name and time. */
const FILLER =
  /^(?:(?:\S+ ){0,2}\S*(?:[$#\u276f✗]|(?<!\d)%)|(?:PS )?[A-Z]:\\.*>|0|at [\w.$/<>]+\(.*|\.\.\. \d+ more|\p{L}+ +(?:\p{Lu}\p{L}* +)?\[?\d\d?:\d\d(?: [AP]M)?\]?)$/u;
const PROPERTY =
  /^(?!.*(?:under.?(?:replicated|min)|offline))(?:- |export )?(?:(?:[a-z][a-z\d]*(?:\.[\w-]+)+|listeners|acks|preallocate) ?=|KAFKA_\w+[=:])/;
const COMMENT_OR_YAML = /^#|^(?:- )?[a-z][\w.-]*:(?: \S+)?$|^- \S+$/;
const PRINTS_CONFIGURATION = /\bcat \S+\.(?:properties|ya?ml)$/;
const SIGN_OFF = /^(?:(?:best|kind) )?(?:thanks|regards|cheers|best|--)[,!.]?$/i;
const NAME_OR_PHONE = /^\p{Lu}\p{L}*(?:[ ,|]+\p{Lu}\p{L}*)*$|^\+[\d ]+$/u;

/**
 * Finds the unrecognized lines of one file that put an output in doubt. Below an output, that is every line that is not
 * known to be harmless, because it may be a command that changed the cluster, or may show trouble.
 */
export class UnknownLines {
  /** The first unknown line below the last output that has one, and the number of outputs above it. */
  private unknown: { readonly line: number; readonly outputs: number } | null = null;
  /** The first prose that no command has printed. It may be newer than an output below it. */
  private readonly remarks: { sentence?: number; comment?: number } = {};
  /** The first error or alert, whose doubt cannot be dismissed. */
  private knownMessage: number | undefined;
  private section: 'configuration' | 'signature' | null = null;
  private command: string | null = null;
  private readonly before: Pick<Findings, 'recognisedLines' | 'queryOutputs'> & {
    readonly outputs: number;
  };

  constructor(
    private readonly findings: Findings,
    private readonly file: number,
  ) {
    const { outputs, recognisedLines, queryOutputs } = findings;
    this.before = { outputs: outputs.count, recognisedLines, queryOutputs };
  }

  /** Takes a trimmed line that is no log line, and the command after its prompt. */
  add(text: string, command: string | null, line: number): void {
    const outputs = this.findings.outputs.count;
    // A bare `#` is the root prompt, but more often a comment.
    const isCommand = command !== null && (!text.startsWith('#') || OPTION.test(text));
    if (isCommand) this.command = command;
    else if (messageIn(text) !== null) {
      this.knownMessage ??= line;
      return;
    }
    const kind = text.startsWith('#') ? 'comment' : 'sentence';
    if (!isCommand && !(kind in this.remarks) && this.isProse(text) && !this.isHarmless(text))
      this.remarks[kind] = line;
    if (this.unknown?.outputs === outputs) return;
    if (isCommand) this.section = PRINTS_CONFIGURATION.test(command) ? 'configuration' : null;
    else if (SIGN_OFF.test(text)) this.section = 'signature';
    if (!(isCommand ? isReadOnly(command) : this.isHarmless(text)))
      this.unknown = { line, outputs };
  }

  /** A log or a configuration in a file of its own has many unknown lines, which are a part of it. */
  end(isLog: boolean): void {
    const { file, remarks, unknown, before } = this;
    const { outputs, recognisedLines, queryOutputs } = this.findings;
    const hasOutput = outputs.count > before.outputs;
    const isSession = this.command !== null || hasOutput || queryOutputs > before.queryOutputs;
    const remark = remarks.sentence ?? (hasOutput ? remarks.comment : undefined);
    if (isLog && !isSession) return;
    if (this.knownMessage !== undefined)
      outputs.later.add({ kind: 'knownMessage', file, line: this.knownMessage, affects: 'all' });
    if (remark !== undefined)
      outputs.later.add({ kind: 'unknownLine', file, line: remark, affects: 'all' });
    else if (unknown !== null && (isSession || recognisedLines === before.recognisedLines)) {
      const affects = unknown.outputs < outputs.count ? 'above' : 'unlessNewer';
      outputs.later.add({ kind: 'unknownLine', file, line: unknown.line, affects });
    }
  }

  private isProse(text: string): boolean {
    if (this.command === null) return isRemark(text);
    // A start that succeeds prints no sentence.
    const isStart = processChangesIn(this.command).some(({ kind }) => kind !== 'stop');
    const isKnown = (isStart || QUERY.test(this.command)) && !OPTION.test(text);
    return isKnown ? isRemark(text) : isReport(text);
  }

  private isHarmless(text: string): boolean {
    if (this.section === 'configuration' && COMMENT_OR_YAML.test(text)) return true;
    if (PROPERTY.test(text) || NOISE.test(text)) return true;
    if (isReport(text)) return false;
    if (this.section === 'signature' && NAME_OR_PHONE.test(text)) return true;
    if (OPTION.test(text) && isReadOnly(text)) return true;
    return isBareDate(text) || FILLER.test(text) || isNeutral(text);
  }
}

/** Options alone continue the command above them, which is judged by itself. */
function isReadOnly(command: string): boolean {
  return (
    !CHANGING_OPTION.test(command) &&
    command
      .replace(/(?<=grep [^'"]{0,20})(['"]).*?\1/g, '')
      .split(/ ?(?:;|&&|\|\|?) ?/)
      .every((part) => part.startsWith('--') || READ_ONLY_TOOL.test(part))
  );
}
