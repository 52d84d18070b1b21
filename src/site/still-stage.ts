import type { Point } from '#app/ui/layout/geometry';

/**
 * A stage's markup as one image with one description, without targets or tooltips, and with coordinates no finer than a screen.
 * A page compresses well only while all drawings of a figure fit into gzip's window of 32 kB.
 */
export function stillStage(stage: string): string {
  const end = stage.indexOf('>') + 1;
  const marks = stage
    .slice(end)
    .replace(
      /<title>[^<]*<\/title>|<rect [^>]*fill="transparent"(?![^>]*stroke=)[^>]*><\/rect>/g,
      '',
    )
    .replace(/<pattern id="([^"]*)".*?<\/pattern>/g, (pattern, id: string) =>
      stage.includes(`#${id})`) ? pattern : '',
    )
    .replace(/><\/(rect|path|circle)>/g, '/>')
    .replace(/ +(?= [^<>]*>)| pointer-events="none"(?=[^<>]*>)/g, '')
    .replace(/ (role|aria-[a-z]+|data-[a-z-]+)(="[^"]*")?(?=[^<>]*>)/g, '')
    .replace(/(?<= (?:c?[xy]|rx|width|height)=")[\d.-]+|(?<=translate\([^)]*)\d+\.\d+/g, (length) =>
      String(Math.round(Number(length))),
    )
    .replace(/(?<= d="M)[\d.,]+L[\d.,L]+(?=")/g, withFewerPoints)
    .replace(/(?<= d="[^"]*\.\d)\d+/g, '')
    .replace(/<defs><\/defs>|<path [^>]*d=""[^>]*>| rotate\(0\)| scale\(1\)| stroke-width="1"/g, '')
    .replace(/(\d\.\d\d)\d+(?=[^<>]*>)/g, '$1');
  const opening = stage
    .slice(0, end)
    .replace('role="group"', 'role="img"')
    .replace(/ id="[^"]*"/, '');
  return opening + withoutBareGroups(marks);
}

/** A line such as `x,yLx,y` in relative steps, without the points at which it bends by less than the eye sees. */
function withFewerPoints(line: string): string {
  const points = line.split('L').map((point) => {
    const [x = 0, y = 0] = point.split(',').map(Number);
    return { x, y };
  });
  const kept: Point[] = [];
  for (const [index, point] of points.entries()) {
    const [before, after] = [kept.at(-1), points[index + 1]];
    if (!before || !after || distanceFromLine(point, before, after) > 0.4) kept.push(point);
  }
  const rounded = kept.map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y) }));
  const [start, ...steps] = rounded.map(({ x, y }, index) => {
    const from = rounded[index - 1] ?? { x: 0, y: 0 };
    return `${x - from.x},${y - from.y}`;
  });
  return `${start}l${steps.join(' ')}`;
}

function distanceFromLine(point: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  return Math.abs(dx * (from.y - point.y) - dy * (from.x - point.x)) / (Math.hypot(dx, dy) || 1);
}

function withoutBareGroups(marks: string): string {
  const opened: string[] = [];
  return marks.replace(/<\/?g\b[^>]*>/g, (tag) => {
    if (tag !== '</g>') opened.push(tag);
    return (tag === '</g>' ? opened.pop() : tag) === '<g>' ? '' : tag;
  });
}
