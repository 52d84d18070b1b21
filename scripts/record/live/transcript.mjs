// A live recording in words.

/**
 * The recording as Markdown: chapters with their time, captions, and what is done, from the log of a Tour. `clock`
 * writes the time of a video frame, and `asMarkdown` escapes a text.
 */
export function transcriptOfTour({ title, summary }, log, clock, asMarkdown) {
  const lines = [`# ${asMarkdown(title)}`, '', asMarkdown(summary)];
  let before = '';
  for (const { kind, text, frame } of log) {
    // Acts in a row are one list.
    if (kind !== 'act' || before !== 'act') lines.push('');
    if (kind === 'chapter') lines.push(`## ${asMarkdown(text)} (${clock(frame)})`);
    else lines.push(kind === 'act' ? `- ${asMarkdown(text)}` : asMarkdown(text));
    before = kind;
  }
  return `${lines.join('\n')}\n`;
}
