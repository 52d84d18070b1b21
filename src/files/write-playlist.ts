import { hasMoreThanText, isSlide, type Playlist, type PlaylistItem } from '#lessons/playlist';

/** Names the kind and the version of a playlist's text: of a file, a link and what the browser keeps. */
export const FORMAT = 'isrscope-playlist/1';
/** The format of a file or a link that also carries the user's lessons. */
const FORMAT_WITH_LESSONS = 'isrscope-playlist/2';
/** The format of a playlist with slides. It may carry lessons too. */
export const FORMAT_WITH_SLIDES = 'isrscope-playlist/3';
/** The format of a playlist that carries a lesson of version 2. It may have slides too. */
const FORMAT_WITH_PARTITIONS = 'isrscope-playlist/4';
/** The same for a lesson of version 3, or a slide with a picture, code or a link. */
export const FORMAT_WITH_PICTURES = 'isrscope-playlist/5';
/** The format of a playlist that carries a lesson of version 4, or has a decision. */
export const FORMAT_WITH_DECISIONS = 'isrscope-playlist/6';
/** The format of a playlist that carries a lesson of version 5. */
const FORMAT_WITH_FEEDBACK = 'isrscope-playlist/7';
/** The format of a playlist that carries a lesson of version 6. */
const FORMAT_WITH_KAFKA_VERSIONS = 'isrscope-playlist/8';

/** The formats that may carry lessons. */
export const CARRYING_FORMATS = [
  FORMAT_WITH_LESSONS,
  FORMAT_WITH_SLIDES,
  FORMAT_WITH_PARTITIONS,
  FORMAT_WITH_PICTURES,
  FORMAT_WITH_DECISIONS,
  FORMAT_WITH_FEEDBACK,
  FORMAT_WITH_KAFKA_VERSIONS,
];

/**
 * A playlist as a text: JSON, one item a line, fields in one order, so that two of them can be compared by line.
 * `lessons` are the files of the lessons that it carries.
 */
export function writePlaylist({ title, items }: Playlist, lessons: readonly string[] = []): string {
  const lines = items.map((item) => `\n    ${JSON.stringify(fieldsOf(item))}`);
  const end = lines.length === 0 ? '' : '\n  ';
  const format = formatOf(items, lessons);
  const indented = lessons.map((lesson) => `\n${lesson.trimEnd()}`.replaceAll('\n', '\n    '));
  const carried = lessons.length === 0 ? '' : `,\n  "lessons": [${indented.join(',')}\n  ]`;
  const head = `  "format": ${JSON.stringify(format)},\n  "title": ${JSON.stringify(title)},\n`;
  return `{\n${head}  "items": [${lines.join(',')}${end}]${carried}\n}\n`;
}

/** The oldest format that can hold the playlist, so that older releases open it if they can. */
function formatOf(items: readonly PlaylistItem[], lessons: readonly string[]): string {
  const versions = lessons.map(
    (lesson) => /^\{\s*"format": "isrscope-lesson\/(\d+)"/.exec(lesson)?.[1],
  );
  if (versions.includes('6')) return FORMAT_WITH_KAFKA_VERSIONS;
  if (versions.includes('5')) return FORMAT_WITH_FEEDBACK;
  if (versions.includes('4') || items.filter(isSlide).some(({ slide }) => slide === 'decision'))
    return FORMAT_WITH_DECISIONS;
  if (versions.includes('3') || items.filter(isSlide).some(hasMoreThanText))
    return FORMAT_WITH_PICTURES;
  if (versions.includes('2')) return FORMAT_WITH_PARTITIONS;
  if (items.some(isSlide)) return FORMAT_WITH_SLIDES;
  return lessons.length === 0 ? FORMAT : FORMAT_WITH_LESSONS;
}

function fieldsOf(item: PlaylistItem): object {
  const note = item.note === '' ? {} : { note: item.note };
  if (isSlide(item)) {
    const { slide, heading, text, picture, code, link } = item;
    return {
      slide,
      heading,
      ...(text ? { text } : {}),
      ...(code ? { code } : {}),
      ...(link ? { link } : {}),
      ...note,
      // The picture is last, so that the rest of its line stays readable.
      ...(picture && { picture: { description: picture.description, data: picture.data } }),
    };
  }
  const { modelId, scenarioId, beat } = item;
  return { modelId, scenarioId, beat, ...note };
}
