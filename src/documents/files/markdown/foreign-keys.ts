/** The settings of other programs, in front matter and in Marp's comments. */
import { indentOf, trimmed } from './document-lines';
import type { Line } from './source-lines';

const MARP =
  /^_?(marp|theme|style|headingDivider|size|math|lang|paginate|header|footer|class|color|transition|background(Color|Image|Position|Repeat|Size)?)$/;
const SLIDEV =
  /^(layout|highlighter|drawings|mdc|comark|lineNumbers|colorSchema|aspectRatio|canvasWidth|themeConfig|titleTemplate|addons|fonts|defaults|presenter|exportFilename|routerMode|clicks|hideInToc|src)$/;
/** For Slidev, any word but false hides the slide. MkDocs names the parts of its page under the same key. */
const HIDING_SETTING =
  /^ ?["']?_?(hide|hidden|disabled)["']? *[:：] *["']?(?!(false|no|off|0|null|toc|navigation|footer)\b)\w+["']? *(#.*)?$/i;
/** Blogs have these too. */
const COMMON = ['math', 'lang'];
/** Marp's fitted heading, reveal.js's attributes, and the comments of formatters and linters. */
const TOOL_COMMENT =
  /^(fit$|\.slide:|\.element\b|prettier-ignore|markdownlint-|lint (disable|enable|ignore))/;

/** Whether only a slide program has this key. */
export function isDeckKey(key: string): boolean {
  return (MARP.test(key) || SLIDEV.test(key)) && !COMMON.includes(key);
}

/** Whether these settings keep their slide from being shown, as Slidev's `hide` and `disabled` do. */
export function hidesSlide(settings: readonly Pick<Line, 'text'>[]): boolean {
  return settings.some(({ text }) => HIDING_SETTING.test(text));
}

/** The outermost keys of some YAML, each with its line. */
export function keysIn(lines: readonly Line[]): readonly Line[] {
  const indent = indentOf(lines.find((line) => !/^(#|$)/.test(trimmed(line))));
  return lines.flatMap((each) => {
    const key = /^["']?([\p{L}_$][^:=："']{0,80})["']?[:=：]/u.exec(trimmed(each))?.[1];
    return key === undefined || indentOf(each) > indent
      ? []
      : { line: each.line, text: key.replaceAll('\\', '').trim() };
  });
}

/** The directives that a comment consists of, which are none for a tool's comment. Null for a speaker's note. */
export function directivesIn(comment: string): readonly string[] | null {
  const text = comment.trim();
  if (TOOL_COMMENT.test(text)) return [];
  const keys = text
    .split('\n')
    .filter((line) => /^\S/.test(line))
    .map((line) => /^(\w+):/.exec(line)?.[1] ?? '');
  return keys.every((key) => MARP.test(key)) ? keys : null;
}
