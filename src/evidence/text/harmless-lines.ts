// Which unrecognized lines may follow an output without putting it in doubt. Anything that is not listed here may be a
// command that changed the cluster, or output that shows trouble.

import { commandIn } from './prompt';
import { lastTimeIn } from './time';

const READ_ONLY_TOOL =
  /^(?:sudo )?(?:date|cat|less|more|head|tail|[efz]?grep|wc|sort|journalctl|cd|pwd|clear|exit|logout)(?: |$)|^(?:sudo )?(?:kubectl|oc|docker)\b.{0,80} logs |\b(?:kafka-(?:topics|configs)(?!-)|kcat|kafkacat)\b/;
const CHANGING_OPTION = /--(?:create|alter|delete|add-config|execute)/;
const SHELL_SYNTAX = /(?:^|\s)(?:--?[a-z]|\.\/)|\.sh\b/;
/** Punctuation, a code fence, an empty prompt, a count of none, a closed session or a part of a stack trace. */
const FILLER =
  /^(?:[\W_]*|\{(?:code|noformat)\}|<\/?(?:pre|code)>|bash|shell|text|properties|yaml|(?:\S+ ){0,2}\S*(?:[$#>\u276f✗]|(?<!\d)%)|0|exit|logout|at [\w.$/<>]+\(.*|Caused by: .*|\.\.\. \d+ more)$/;
const PROPERTY =
  /^(?:- |export )?(?:[a-z][a-z\d]*(?:\.[\w-]+)+|[A-Z]+(?:_[A-Z\d]+)+|listeners|acks) ?(?:=|: )/;
const YAML_LINE = /^(?:- )?[a-z][\w-]*:(?: \S+)?$|^- \S+$/;
const DATE = /^(?!.*[A-Za-z]{5})[\w\s,.:/+-]{8,40}$/;
/** Words with single spaces between them, and no path, table or brace. */
const WORDS = /^(?!.*(?:\s\s|\t))[^/\\|{}^]+$/;
const SENTENCE = /^\W{0,3}(?:[A-Z][a-z]*\b|thanks|thx|\p{Script=Han})|[.?!:,]$/u;
const TROUBLE =
  /\b(?:down|dead|died|dying|gone|lost|stuck|hung|stopp|crash|kill|fail|offline|unreach|unavail|unhealthy|refus|timed? ?out|(?:restart|reboot|terminat|delet|creat|chang|rais|drain|dropp|bounc|upgrad)ed|(?:is|are|am|now|already) (?:re|be|lag)\w*ing|not (?:run|respond|ready)|no (?:route|space)|out of|oom|alert|firing|since then|meanwhile|yesterday|ago\b|last (?:night|week)|(?:update|edit|error)\b[: ](?!at ))|under.?(?:replicated|min)|\burps?\b|挂|宕|崩|停[了止掉]|下线|故障|失败/i;

export type LineKind = 'harmless' | 'harmlessCommand' | 'unknown' | 'unknownCommand';

/** The line must be unquoted and trimmed, and must not be a log line. */
export function kindOfLine(text: string): LineKind {
  // A bare `#` is the root prompt, but more often a comment.
  const isComment = text.startsWith('#') && !SHELL_SYNTAX.test(text);
  const command = isComment ? null : commandIn(text);
  if (command !== null) return isReadOnly(command) ? 'harmlessCommand' : 'unknownCommand';
  return isHarmless(text, isComment) ? 'harmless' : 'unknown';
}

function isHarmless(text: string, isComment: boolean): boolean {
  if (PROPERTY.test(text)) return !/under.?(?:replicated|min)|offline/i.test(text);
  if (SHELL_SYNTAX.test(text) && isReadOnly(text)) return true;
  if (FILLER.test(text) && !/\p{Script=Han}/u.test(text)) return true;
  if (TROUBLE.test(text)) return false;
  if (isComment || text.endsWith('?') || YAML_LINE.test(text)) return true;
  if (DATE.test(text) && lastTimeIn(text) !== null) return true;
  return WORDS.test(text) && SENTENCE.test(text) && !SHELL_SYNTAX.test(text);
}

/** Options alone continue the command above them, which is judged by itself. */
function isReadOnly(command: string): boolean {
  return (
    !CHANGING_OPTION.test(command) &&
    command
      .split(/ ?(?:;|&&| \|\|?) ?/)
      .every((part) => part.startsWith('--') || READ_ONLY_TOOL.test(part))
  );
}
