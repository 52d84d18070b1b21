/** Divides a text into mails, and has postal-mime decode those that were saved with their MIME headers. */
import PostalMime from 'postal-mime';

/** A mailbox's separator, or a header as it is saved or as a mail program shows it. */
export const SENDER = /^(?:(?:From|Von|De|发件人) ?[:：]|From (?=\S+@\S+(?: \w{3} .*)?$))(.*)/;
const HEADER_LINE = /^(?:(?!https?:)[\w-]+:|[ \t]+\S)/;
const MIME_HEADER = /^content-(?:type|transfer-encoding):/im;

export interface Mail {
  /** The index of its first line. */
  readonly at: number;
  readonly lines: readonly string[];
  readonly sender: string;
  readonly isMime: boolean;
}

/** Each mail reaches up to the next. Whatever comes before the first is none. */
export function mailsIn(given: readonly string[]): Mail[] {
  // A space that was added after the "=" of a soft line break would keep the library from joining the lines.
  const lines = given.map((line) => line.trimEnd());
  const starts: Omit<Mail, 'lines'>[] = [];
  for (let at = 0, free = 0; at < lines.length; at += 1) {
    const sender = senderIn(lines[at]);
    if (sender === undefined) continue;
    let [first, end] = [at, at + 1];
    while (first > free && HEADER_LINE.test(lines[first - 1] ?? '')) first -= 1;
    // In a mailbox, a mail has both a "From " line and a "From:" header.
    const isInMailbox = lines[at]?.startsWith('From ') === true;
    while (HEADER_LINE.test(lines[end] ?? '') && (isInMailbox || !SENDER.test(lines[end] ?? '')))
      end += 1;
    const header = lines.slice(first, end);
    const isMime = MIME_HEADER.test(header.join('\n'));
    const named = header.map(senderIn).findLast(Boolean) ?? sender;
    starts.push({ at: isMime ? first : at, sender: named, isMime });
    // The senders that the parts of a mail quote or attach begin no further mail.
    const boundary = /\bboundary="?([^";\n]+)/i.exec(header.join('\n'))?.[1];
    const closing = boundary === undefined ? -1 : lines.indexOf(`--${boundary}--`, end);
    free = Math.max(end, closing + 1);
    at = free - 1;
  }
  return starts.map((mail, index) => ({
    ...mail,
    lines: lines.slice(mail.at, starts[index + 1]?.at),
  }));
}

function senderIn(line = ''): string | undefined {
  return SENDER.exec(line)?.[1]?.trim();
}

/** `bodies` are the plain and the HTML form of one text. A mail that exceeds the library's limits has no texts. */
export async function decoded({ lines, sender }: Mail) {
  const mail = await PostalMime.parse(lines.join('\n'), { attachmentEncoding: 'utf8' }).catch(
    () => null,
  );
  const { name = '', address = '' } = mail?.from ?? {};
  return {
    sender: name === '' ? sender : `${name} <${address}>`,
    bodies: [mail?.text ?? '', mail?.html ?? ''],
    attachments: (mail?.attachments ?? []).flatMap(({ content }) =>
      typeof content === 'string' ? content : [],
    ),
  };
}
