/**
 * A stage's markup without the names of its marks, and with coordinates no finer than a screen. A page compresses well only
 * while all drawings of a figure fit into gzip's window of 32 kB.
 */
export function stillStage(stage: string): string {
  const end = stage.indexOf('>') + 1;
  const marks = stage
    .slice(end)
    .replace(/<text[^>]*><\/text>/g, '')
    .replace(/><\/(rect|path|circle)>/g, '/>')
    .replace(
      / data-[a-z-]+="[^"]*"(?=[^<>]*>)| rotate\(0\)| transform="translate\(0 0\)"| text-anchor="start"/g,
      '',
    )
    .replace(/(?<= (?:[xy]|rx|width|height)=")[\d.-]+|(?<=translate\([^)]*)\d+\.\d+/g, (length) =>
      String(Math.round(Number(length))),
    )
    .replace(/(\d\.\d\d)\d+(?=[^<>]*>)/g, '$1');
  return stage.slice(0, end).replace(/ id="[^"]*"/, '') + marks;
}
