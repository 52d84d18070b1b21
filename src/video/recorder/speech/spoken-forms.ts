/** Rewrites a caption for a speech program, which would mangle Kafka's names. Subtitles keep the written form. */

/** What is written, and what is said in English and in Chinese. The rows apply in order. */
const SPOKEN_FORMS: readonly (readonly [written: RegExp, en: string, zh?: string])[] = [
  [/\bISRs\b/g, "I S R's"],
  [/\bISR\b/gi, 'I S R'],
  [/\bELR\b/gi, 'E L R'],
  [/\bLEO\b/g, 'L E O'],
  [/\bHW\b/g, 'high watermark', '高水位'],
  [/\bJBOD\b/g, 'jay bod'],
  [/\bKRaft\b/g, 'kay raft'],
  [/\bKIP\b/g, 'kip'],
  [/\bKAFKA\b/g, 'Kafka'],
  [/\binsync\b/g, 'in sync'],
  [/\be(\d+)\b/g, 'E $1'],
  [/\bkB\/s\b/g, 'kilobytes per second', '千字节每秒'],
  [/\bMB\/s\b/g, 'megabytes per second', '兆字节每秒'],
  [/\bkB\b/g, 'kilobytes', '千字节'],
  [/\bMB\b/g, 'megabytes', '兆字节'],
  [/(?<=\d) ?ms\b/g, ' milliseconds', ' 毫秒'],
  [/(?<=\d) s(?= (?:session|limit|timeout|lag)\b)/g, '-second', ' 秒'],
  [/(?<=\d) ?s\b/g, ' seconds', ' 秒'],
  [/(?<=\d) min\b(?! in sync)/g, ' minutes', ' 分钟'],
  [/(?<![\d.,])1 (millisecond|second|minute|kilobyte|megabyte)s\b/g, '1 $1'],
  [/\bms\b/g, 'M S'],
  [/(?<=[a-z])-(?=\d)/gi, ' '],
  [/(?<!\w)[-−](?=\d)/g, 'minus ', '负 '],
  [/≥|>=/g, ' is at least ', ' 大于等于 '],
  [/≤|<=/g, ' is at most ', ' 小于等于 '],
  [/ < /g, ' is less than ', ' 小于 '],
  [/ > /g, ' is greater than ', ' 大于 '],
  [/=/g, ' equals ', ' 等于 '],
  [/→/g, ' to ', ' 到 '],
  [/\{\}|\[\]/g, 'empty', '空'],
  // A record's value would otherwise be read as the article.
  [/“a”/g, '“A”'],
  // Some programs read brackets as commands.
  [/[{}[\]<>`]/g, ''],
];

/** Takes the names of errors, settings and classes apart. */
function withNamesAsWords(text: string): string {
  return text
    .replace(/\b[A-Z]+(_[A-Z]+)+\b/g, (name) => name.toLowerCase().replaceAll('_', ' '))
    .replace(/(?<=[a-z]{2})\.(?=[a-z]{2})/g, ' ')
    .replace(/(?<=[a-z])(?=[A-Z][a-z])/g, ' ');
}

/** The text on one line. Its own script decides the language, since a user's lesson declares none. */
export function spokenForm(text: string): string {
  const isChinese = /\p{Script=Han}/u.test(text.replace(/“[^”]*”/g, ''));
  const plain = text.replace(/\p{Bidi_Control}/gu, '').replace(/[\s\p{Cc}]+/gu, ' ');
  return SPOKEN_FORMS.reduce(
    (spoken, [written, en, zh = en]) => spoken.replace(written, isChinese ? zh : en),
    withNamesAsWords(plain),
  )
    .replace(/ +/g, ' ')
    .trim();
}
