/** What terminals, mail programs and web pages do to text. `size` is a width in columns. */
type Damaging = (text: string, size: number) => string;

const eachLine =
  (change: Damaging): Damaging =>
  (text, size) =>
    text.replace(/[^\r\n]+/g, (line) => change(line, size));

const withoutTabs = (line: string) =>
  line.split('\t').reduce((all, next) => all + ' '.repeat(8 - (all.length % 8)) + next);
const wrap = eachLine((line, size) =>
  withoutTabs(line).replace(new RegExp(`.{${size}}(?=.)`, 'g'), '$&\n'),
);
const wrapWords = eachLine((line, size) =>
  withoutTabs(line)
    .replace(new RegExp(`(.{1,${size}})(?: +|$)`, 'g'), '$1\n')
    .trimEnd(),
);
const quote = eachLine((line) => `> ${line}`);

/** These lose nothing, and must be undone. */
export const REVERSIBLE: Readonly<Record<string, Damaging>> = {
  quote,
  colour: (text) => text.replace(/Isr|ISR|isr|[Ll]eader/g, '\x1b[01;31m\x1b[K$&\x1b[m\x1b[K'),
  spellColour: (text) => text.replace(/Isr|ISR|isr|[Ll]eader/g, '^[[01;31m$&^[[0m'),
  escapeHtml: (text) =>
    text
      .replaceAll('&', '&amp;')
      .replaceAll('>', '&gt;')
      .replaceAll('"', '&quot;')
      .replaceAll('\t', '&#9;'),
  escapeTabs: (text) => text.replace(/\t(?=[A-Z])/g, '\\t'),
  doubleSpace: (text) => text.replaceAll('\n', '\n\n'),
};

/** These must be undone or reported. */
export const LOSSY: Readonly<Record<string, Damaging>> = {
  wrap,
  wrapWords,
  wrapAndQuote: (text, size) => quote(wrapWords(text, size), size),
  wrapAndIndent: eachLine((line, size) => wrapWords(line, size).replaceAll('\n', '\n    ')),
  truncateLines: eachLine((line, size) => withoutTabs(line).slice(0, size)),
  abbreviateLines: eachLine((line, size) =>
    line.length > size ? `${line.slice(0, size)}…` : line,
  ),
};
