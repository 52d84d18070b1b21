/** A cluster's story for a terminal. */
import type { Zones } from '../cluster/cluster';
import { brokerTable } from '../cluster/story/broker-table';
import { sentencesWithExample, spansDays, whenOf } from '../cluster/story/item';
import t from '#texts/cluster-report';
import nextSteps from '#texts/next-steps';
import { methodUrl } from '../cluster/story/next-step';
import type { Step } from '../cluster/story/steps';
import type { Story } from '../cluster/story/story';
import { textChart } from '../cluster/story/text-chart';
import { lessonHash } from '../explain/lessons';
import { oneLine } from '#base/i18n/user-text';
import { paragraph } from '#base/i18n/words';
import { aligned } from '#hosts/cli/aligned';
import { DEFAULT_PAGE_URL } from '#hosts/cli/serve';

/** Of more brokers, only those that need a look are listed. */
const BROKERS_LISTED = 6;

/** Findings that harm nobody yet. */
const RISKS = ['notOnPreferredLeader', 'unevenLeaders', 'singlePointOfFailure'];

/** With `isShort`, findings beside events have no commands. */
export function* storyLines(story: Story, zones: Zones, isShort: boolean): Generator<string> {
  const { next, episodes, caveats } = story;
  const isBrief = isShort && episodes.length > 0;
  const findings = story.findings.filter(({ kind }) => !isBrief || !RISKS.includes(kind));
  yield oneLine(story.headline);
  yield* [...story.harms, story.present ?? '', story.scope]
    .filter((line) => line !== '')
    .map(oneLine);
  if (!isShort) yield* textChart(story.series);
  yield `\n${t().labelled(t().nextStepTitle, next.text)}`;
  if (next.step !== null) yield* stepLines(next.step, '  ');
  if (episodes.length + findings.length > 0)
    yield t().labelled(t().methodLink, methodUrl(DEFAULT_PAGE_URL));

  if (findings.length + caveats.length > 0) yield `\n${t().findingsTitle}`;
  for (const caveat of caveats) yield `  ${caveat}`;
  const printed = new Set<string>();
  for (const item of findings) {
    yield `  ${item.title}.`;
    const sentences = sentencesWithExample(item).filter(
      (each) => !isShort || !next.text.includes(each),
    );
    if (sentences.length > 0) yield `      ${paragraph(sentences)}`;
    if (isBrief) continue;
    const steps = item.steps.filter(
      ({ purpose, command }) => printed.size < printed.add(purpose + command).size,
    );
    for (const step of steps) yield* stepLines(step, '      ');
    yield `      ${t().labelled(t().lesson, DEFAULT_PAGE_URL + lessonHash(item.lesson))}`;
  }

  if (episodes.length > 0) yield `\n${t().episodesTitle}`;
  for (const caveat of story.historyCaveats) yield `  ${caveat}`;
  const withDates = spansDays(episodes);
  for (const item of episodes) {
    if (item.omittedBefore > 0) yield `  … ${t().omittedEpisodes(item.omittedBefore)}`;
    const when =
      item.time === null
        ? ''
        : `${item.isLatest === true || item.isSeenLater === true ? '' : '   '}${whenOf(item, withDates)}  `;
    const line = item.lines.find(({ file }) => file !== '');
    const sentences = isShort && item.tone !== 'bad' ? item.details : sentencesWithExample(item);
    yield `  ${when}${paragraph([`${item.title}.`, ...sentences])}${line ? ` (${oneLine(line.file)}:${line.line})` : ''}`;
  }
  if (isShort && story.omittedEpisodes > 0) yield '  --markdown lists more events.';
  if (story.brokers.length > 0) yield* brokerLines(story, zones);
}

/** A command that only looks needs no explanation, unless it reads one broker's log. Any other has its risk on the line above it. */
export function* stepLines(step: Step, indent: string): Generator<string> {
  const { risk, purpose, isLocal, command, note } = step;
  if (risk !== 'looks') yield `${indent}${t().labelled(nextSteps()[risk], purpose)}`;
  else if (isLocal === true) yield `${indent}${purpose}`;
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
