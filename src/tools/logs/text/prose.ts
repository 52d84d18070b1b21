// Prose is not understood. These tests only tell sentences that say nothing about the cluster from those that may.

/** Greetings, and the words of a question about a restart. None of them reports a state or an event. */
const NEUTRAL_WORDS: ReadonlySet<string> = new Set(
  `hi hello hey team all thanks thank thx regards best kind cheers please help advance any ideas advice thoughts
  i we you it me us my our the a an this that these here one and or then so to for of in on from with
  can could may should would do does is are be which what how want need plan like know tell look looks
  restart reboot bounce roll stop run systemctl safe safely ok okay fine good healthy now next first today tonight
  broker brokers node kafka cluster output describe config configs configuration settings log logs server properties
  prod production just right current full complete whole fresh state topics below following s get see shows result command
  bash shell text yaml json code noformat pre exit logout`.split(/\s+/),
);
const HAN_NEUTRAL = /请问|现在|可以|能否|安全|重启|哪一?[个台]|谢谢|你好|[我们能吗]/g;
const ASKS_OR_PLANS = /[?？]|\b(?:can|could|should|want|need|plan|like)\b/i;
const SENTENCE = /\p{L}[\d':,]* [\p{L}\d'-]+,? \p{L}|\p{Script=Han}/u;
const REPORT =
  /(?<![\w./-])(?:down|dead|died|crashed|offline|unreachable|failed|inactive|stale|outdated|old|yesterday|last (?:night|week|month)|partial|excerpt|sample)(?![\w/-]|\.\w)/i;
/** Of a mail, a login or `watch`. */
const HEADER = /^(?:From|To|Cc|Date|Sent|Last login|Every [\d.,]+s): | wrote:$/;

export function isNeutral(text: string): boolean {
  const words =
    text
      .toLowerCase()
      .replace(HAN_NEUTRAL, '')
      .match(/\p{L}+/gu) ?? [];
  const mayReport =
    /\d|restart|reboot|bounce|roll|stop|重启/i.test(text) && !ASKS_OR_PLANS.test(text);
  return !mayReport && words.every((word) => NEUTRAL_WORDS.has(word));
}

/** Whether the line has a word for an outage or a failure, or for an old or partial output. */
export function isReport(text: string): boolean {
  return REPORT.test(text);
}

/** Whether the line is prose, which may say that the output below it is outdated or incomplete. */
export function isRemark(text: string): boolean {
  return (SENTENCE.test(text) || isReport(text)) && !HEADER.test(text) && !isNeutral(text);
}
