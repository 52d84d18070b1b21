/** A column's heading has the partition's name and what a client would experience. Narrow columns share their topic's name. */
import { groups } from 'd3';
import type { ClientExperience } from '#core/client-experience';
import { splitPartitionName } from '#core/partition-name';
import { series } from '#i18n/words';
import type { PartitionSummary } from '#worker/protocol/index';
import { rightOf, type Box } from '../../../ui/layout/geometry';
import { fontOf, LINE_HEIGHT, widthOf, type Line, type Text } from '../../stage/layout/labels';
import { shortenValue } from '../../stage/layout/shorten-value';
import t from '#texts/cluster';

export interface HeadingStyle {
  /** The type size of whole names; null if they do not fit, and a column has only its number. */
  readonly nameSize: number | null;
  readonly hasReplicaLists: boolean;
  /** False if a sign stands for the state. */
  readonly hasWords: boolean;
  readonly lineHeight: number;
  readonly height: number;
}

export const STATES = {
  healthy: { sign: '✓', tone: 'ink2' },
  underReplicated: { sign: '!', tone: 'warn' },
  writesWait: { sign: '…', tone: 'warn' },
  followerDown: { sign: '?', tone: 'warn' },
  rejectsWrites: { sign: '!!', tone: 'bad' },
  leaderUnreachable: { sign: '✗', tone: 'bad' },
  leaderDown: { sign: '✗', tone: 'bad' },
  offline: { sign: '✗', tone: 'bad' },
} as const satisfies Record<ClientExperience, { sign: string; tone: Line['tone'] }>;

const PADDING = 3;

/** The largest type, up to `most`, in which all texts fit a column. */
function sizeFor(texts: readonly string[], pitch: number, most: number): number | undefined {
  return [20, 18, 16, 15, 14].find(
    (size) =>
      size <= most &&
      texts.every(
        (text) => widthOf({ text, size, bold: true }) <= pitch - PADDING - 2 * (size - 14),
      ),
  );
}

/** A state on one line, or broken after its first word. */
function stateLines(state: ClientExperience, pitch: number): readonly string[] {
  const text = t()[state];
  if (widthOf({ text, bold: true }) <= pitch - PADDING) return [text];
  const end = text.search(/[- ]/) + 1;
  return end === 0 ? [text] : [text.slice(0, end).trim(), text.slice(end)];
}

/** The controller's card explains the signs of the states that it counts. The others get a word if one fits. */
function shortState(state: ClientExperience, pitch: number): string {
  const { sign } = STATES[state];
  const text = state === 'writesWait' ? t().waits : state === 'leaderDown' ? t().down : sign;
  return widthOf({ text, bold: true }) <= pitch - PADDING ? text : sign;
}

/** `pitch` is the width of the narrowest column. */
export function headingStyle(
  names: readonly string[],
  {
    pitch,
    isTight,
    hasReplicaLists,
  }: { pitch: number; isTight: boolean; hasReplicaLists: boolean },
): HeadingStyle {
  const states = (Object.keys(STATES) as ClientExperience[]).map((each) => stateLines(each, pitch));
  const hasWords = sizeFor(states.flat(), pitch, 14) !== undefined;
  const stateHeight = hasWords ? Math.max(...states.map(({ length }) => length)) : 1;
  const nameSize = sizeFor(names, pitch, isTight || stateHeight > 1 ? 16 : 20) ?? null;
  const lineHeight = Math.max(LINE_HEIGHT + 1, (nameSize ?? 0) + 2);
  const lines = (nameSize === null ? 2 : 1) + Number(hasReplicaLists) + stateHeight;
  return { nameSize, hasReplicaLists, hasWords, lineHeight, height: lines * lineHeight };
}

function lineY(column: Box, line: number, lineHeight = LINE_HEIGHT + 1): number {
  return column.y + 3 + (line + 0.5) * lineHeight;
}

/** The replica list in the longest wording that fits, if any does. */
function replicaListLine({ replicas }: PartitionSummary, pitch: number): Line | undefined {
  const ids = replicas.map(({ brokerId }) => brokerId);
  return [t().replicaList(series(ids)), series(ids), ids.join()]
    .map((text): Line => ({ text, tone: 'accent', bold: true }))
    .find((line) => widthOf(line) <= pitch - PADDING);
}

export function headingOf(
  partition: PartitionSummary,
  column: Box,
  { nameSize, hasWords, hasReplicaLists, lineHeight }: HeadingStyle,
): readonly Text[] {
  const { name, experience } = partition;
  const list = hasReplicaLists ? replicaListLine(partition, column.width) : undefined;
  const { tone } = STATES[experience];
  const state = hasWords
    ? stateLines(experience, column.width)
    : [shortState(experience, column.width)];
  const size = sizeFor(state, column.width, lineHeight - 3) ?? 14;
  const facts: Line[] = [
    nameSize === null
      ? { text: String(splitPartitionName(name)?.partition), bold: true }
      : { text: name, size: nameSize, bold: true },
    ...(list === undefined ? [] : [list]),
  ];
  const lines = [
    ...facts,
    ...state.map((text) => ({ text, tone, size, bold: experience !== 'healthy' })),
  ];
  return lines.map((line, index) => ({
    ...line,
    x: column.x + column.width / 2,
    y: lineY(column, index + (nameSize === null ? 1 : 0), lineHeight),
    anchor: 'middle',
  }));
}

/** A topic's name over its columns, and the line that spans them. */
export interface TopicHeading {
  readonly text: Text;
  readonly rule: Box;
}

export function topicHeadings(
  names: readonly string[],
  columns: readonly Box[],
): readonly TopicHeading[] {
  const topics = groups(columns, (_, index) => splitPartitionName(names[index] ?? '')?.topic ?? '');
  return topics.flatMap(([topic, own]) => {
    const [first, last] = [own[0], own.at(-1)];
    if (first === undefined || last === undefined) return [];
    const width = rightOf(last) - first.x - 4;
    const place = { room: width, font: fontOf({ bold: true }) };
    const text = shortenValue(topic, place, () => topics.map(([name]) => name));
    const y = lineY(first, 0) - 2;
    return {
      text: { text, bold: true, x: first.x + 2 + width / 2, y, anchor: 'middle' },
      rule: { x: first.x + 2, y: y + 9, width, height: 1 },
    };
  });
}
