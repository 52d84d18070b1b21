/** A cluster's story for a terminal, in about a screen. */
import type { Zones } from '../cluster/cluster';
import { brokerTable } from '../cluster/story/broker-table';
import { sentencesWithExample, type Item } from '../cluster/story/item';
import { clusterReport as t } from '../cluster/story/messages/cluster-report';
import { nextSteps } from '../cluster/story/messages/next-steps';
import type { Step } from '../cluster/story/steps';
import type { Story } from '../cluster/story/story';
import { textChart } from '../cluster/story/text-chart';
import { lessonHash } from '../explain/lessons';
import { timeParts } from '../explain/time';
import { oneLine } from '../../../i18n/user-text';
import { paragraph } from '../../../i18n/words';
import { aligned } from '../../../cli/aligned';
import { DEFAULT_PAGE_URL } from '../../../cli/serve';

/** Of more brokers, only those that need a look are listed. */
const BROKERS_LISTED = 6;

/** Findings that harm nobody yet. */
const RISKS = ['notOnPreferredLeader', 'unevenLeaders', 'singlePointOfFailure'];

/** With `isShort`, an episode or a finding is only its title. */
export function* storyLines(story: Story, zones: Zones, isShort: boolean): Generator<string> {
  const { cause, episodes, omittedEpisodes, caveats } = story;
  yield oneLine(story.headline);
  yield* [story.present ?? '', story.scope].filter((line) => line !== '');
  if (!isShort) yield* textChart(story.series);
  if (cause !== null) {
    const from = cause.line === null ? [] : [`From ${oneLine(cause.line.file)}:${cause.line.line}`];
    yield `\n${t().labelled(t().causeTitle, paragraph([cause.text, ...from]))}`;
    if (cause.step !== null) {
      yield t().labelled(t().nextStepTitle, cause.step.purpose);
      yield* commandLines(cause.step, '  ');
    }
  }
  // The findings say more than their titles only where no episode explains them.
  const isFindingShort = isShort && cause !== null;
  const findings = story.findings.filter(({ kind }) => !isFindingShort || !RISKS.includes(kind));

  if (episodes.length > 0) yield `\n${t().episodesTitle}`;
  for (const caveat of story.historyCaveats) yield `  ${caveat}`;
  const isOneDay = new Set(episodes.map(({ time }) => time && timeParts(time).date)).size === 1;
  for (const item of episodes) {
    const { date, clock } = timeParts(item.time ?? 0);
    const time = `${isOneDay ? '' : `${date} `}${clock.slice(0, 8)}`;
    const when = item.time === null ? '' : `${item.isLatest === true ? t().byTime(time) : time}  `;
    yield* itemLines(item, when, isShort);
  }
  if (omittedEpisodes > 0) yield `  ${t().omittedEpisodes(omittedEpisodes)} --markdown lists more.`;

  if (findings.length + caveats.length > 0) yield `\n${t().findingsTitle}`;
  for (const caveat of caveats) yield `  ${caveat}`;
  const printed = new Set<string>();
  for (const item of findings) {
    yield* itemLines(item, '', isFindingShort);
    if (isFindingShort) continue;
    const steps = item.steps.filter(
      ({ purpose, command }) => printed.size < printed.add(purpose + command).size,
    );
    for (const step of steps) yield* stepLines(step, '      ');
    yield `      ${t().labelled(t().lesson, DEFAULT_PAGE_URL + lessonHash(item.lesson))}`;
  }
  if (story.brokers.length > 0) yield* brokerLines(story, zones);
}

function* itemLines(item: Item, when: string, isShort: boolean): Generator<string> {
  const [line] = item.lines.filter(({ file }) => file !== '');
  const sentences = [
    ...sentencesWithExample(item),
    ...(line === undefined ? [] : [`From ${oneLine(line.file)}:${line.line}`]),
  ];
  yield `  ${when}${item.title}.`;
  if (!isShort) yield `      ${paragraph(sentences)}`;
}

/** A command that only looks needs no explanation, unless it reads one broker's log. Any other has its risk on the line above it. */
export function* stepLines(step: Step, indent: string): Generator<string> {
  const { risk, purpose, isLocal } = step;
  if (risk !== 'looks') yield `${indent}${t().labelled(nextSteps()[risk], purpose)}`;
  else if (isLocal === true) yield `${indent}${purpose}`;
  yield* commandLines(step, indent);
}

function* commandLines({ command, note }: Step, indent: string): Generator<string> {
  yield `${indent}$ ${command}`;
  if (note !== undefined) yield `${indent}  ${note}`;
}

function* brokerLines({ brokers }: Story, zones: Zones): Generator<string> {
  const excessOf = ({ leaders, preferredLeaders }: Story['brokers'][number]): number =>
    Math.abs(leaders - (preferredLeaders ?? leaders));
  const listed =
    brokers.length <= BROKERS_LISTED
      ? brokers
      : brokers
          .filter((row) => row.status !== 'inSync' || excessOf(row) > 0)
          .sort(
            (one, other) =>
              other.missingFrom.length - one.missingFrom.length || excessOf(other) - excessOf(one),
          )
          .slice(0, BROKERS_LISTED);
  yield '';
  if (listed.length > 0) yield* aligned(brokerTable(listed, zones));
  if (listed.length < brokers.length) {
    const isRestInSync = brokers.every((row) => listed.includes(row) || row.status === 'inSync');
    const rest = `${brokers.length - listed.length}${listed.length > 0 ? ' other' : ''}`;
    yield `${rest} brokers ${isRestInSync ? 'were in sync when last seen' : 'are not listed'}. --markdown lists them all.`;
  }
}
