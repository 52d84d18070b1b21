import {
  decoded,
  displayQuery,
  ENCODINGS_MAX,
  LAST_MARKS,
  LINK_TEXT,
  PARTITION,
  plainQuery,
  readHash,
  VIEW,
} from './link-hash';

/**
 * The one reader of links, for the address bar, embeds, pasted or dropped text and the command line. It undoes what mail,
 * chat and the sentence around a link do to it:
 *
 *   <https://host/#/kips/lost-record/35|this one>.   →  #/kips/lost-record/35
 *   https%3A%2F%2Fhost%2F%23%2Fcheck%3Fzones%3D1     →  #/check?zones=1
 *   (#/kafka/ID/latest?)                             →  #/kafka/ID/latest%3F, or else #/kafka/ID/latest
 *
 * It removes only what cannot be a part of a link. Anything else stays, so that whoever opens the link reports it.
 */

/** Characters above which a text is not a link. The longest link, a playlist of 1 MiB, has about a third of them. */
const LINK_MAX = 4 * 1024 * 1024;
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '<': '>', '[': ']', '“': '”' };
/** Links with a text of their own. The first group is the URL. */
const LABELLED_LINKS = [
  // Markdown: [text](URL "title") and [text](URL)
  /^\W{0,4}\[[^\]]*\]\((\S+)\s+(?:"[^"]*"|'[^']*')\)\W{0,4}$/,
  /^\W{0,4}\[[^\]]*\]\((.*)\)\W{0,4}$/,
  // Jira: [text|URL] and [text|URL|smart-link]
  /^\W{0,4}\[[^\]|]*\|((?:\w+:\/|#)\/[^\]|]*)(?:\|[^\]]*)?\]\W{0,4}$/,
];
/** Outlook's `text<URL>`. The text is the URL again or a few words on one line, so that a log is not taken for it. */
const OUTLOOK_TEXT = /^(?:\w+:\/\/[^< ]*|[^<\r\n]{1,80}) ?(?=<\w+:\/\/[^<]*>\W{0,4}$)/;

/** The hashes that a text can stand for, as {@link readHash} gives them; none unless the text consists of one link. */
export function readLink(text: string): readonly string[] {
  const url = urlIn(text.trim());
  if (url === null) return [];
  const at = url.indexOf('#');
  return readHash(url.slice(at)).map((hash) => withEmbedPosition(hash, url.slice(0, at)));
}

/** The URL, with a `#/`, that a text consists of. */
function urlIn(text: string): string | null {
  // Half of a surrogate pair cannot be encoded.
  if (text.length > LINK_MAX || /\{\s*"|\p{Surrogate}/u.test(text)) return null;
  // Mail programs wrap long lines, and put `>` before each line of a quotation.
  const lines = text
    .replace(OUTLOOK_TEXT, '')
    .split(/[\r\n]+/)
    .map((line) => line.replace(/^[\s>]+/, '').trimEnd());
  let url = withoutBrackets(lines.join('').replaceAll(/[\u00ad\u200b\ufeff]/g, ''));
  // Only a step's label, a search or a link's text has spaces, and a text of several lines with spaces is prose or a log.
  if (lines.length > 1 && /\s/.test(url.replace(LINK_TEXT, ''))) return null;
  for (let count = 0; count < ENCODINGS_MAX && !url.includes('#/'); count += 1) {
    // A redirect has the link in one of its parameters.
    const parameter = url.split('&').find((each) => /%(25)*23(\/|%(25)*2F)/i.test(each));
    url = decoded(parameter ?? url);
  }
  return /^[^\s#{]*#\//.test(url) ? url : null;
}

/** Removes the quotes, brackets or Markdown around a link. Only here is it certain that a mark is not the link's own. */
function withoutBrackets(text: string): string {
  const inner = LABELLED_LINKS.find((form) => form.test(text))?.exec(text)?.[1] ?? text;
  const [opening = ''] = /^[\s"'`*_(<[“‘«「（]{0,12}/.exec(inner) ?? [];
  let rest = inner.slice(opening.length);
  for (const opener of opening.replaceAll(/\s/g, '')) {
    const at = rest.lastIndexOf(CLOSERS[opener] ?? opener);
    if (at !== -1 && rest.slice(at + 1).replace(LAST_MARKS, '') === '') rest = rest.slice(0, at);
  }
  return opening.includes('<') ? rest.replace(/\|.*/, '') : rest.trimEnd();
}

/** An embed has its position and its view before the `#`, and they override those of its hash. */
function withEmbedPosition(hash: string, base: string): string {
  const given = new URLSearchParams(plainQuery(base.split('?')[1] ?? ''));
  if (given.get('embed') !== '1') return hash;
  const path = hash.replace(PARTITION, '').replace(VIEW, '');
  const at = given.get('frame') ?? given.get('beat');
  const place = at === null ? path : [...path.split('/', 3), encodeURIComponent(at)].join('/');
  const view = given.get('view') ?? (VIEW.test(hash) ? 'space-time' : 'stage');
  return place + displayQuery(view === 'space-time', PARTITION.exec(hash)?.[1] ?? null);
}
