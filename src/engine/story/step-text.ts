/** Writes the caption of a step: a headline that says what happened, and then why. It never looks past the step's last frame. */
import { groupBy } from '#core/group-by';
import type { PartitionIndex } from '#core/ids';
import { chosen, type Chosen } from '#i18n/texts';
import { brokersNamed, namedPartitions, paragraph, wordCount } from '#i18n/words';
import type { TrackHandle } from '../track-handle';
import { conditionIn } from './cluster-state';
import t from '#texts/step-words';
import {
  byGravity,
  keyEventsIn,
  mainOf,
  type KeyEvent,
  type StepKind,
  type StoryStep,
} from './step';
import { tellFault } from './words/faults';
import { tellIsrChange, tellProposal } from './words/isr';
import { tellElection, tellStepDown, tellTwoLeaders } from './words/leadership';
import { tellDuplicate, tellLoss, tellTruncation } from './words/records';
import { tellFailure, tellFenced, tellRejection } from './words/rejections';
import { modelTelling, type Teller, type Telling } from './words/telling';
import { tellAdvance, tellStall } from './words/watermark';

const EXPLANATION_WORDS_MAX = 30;

const TELLERS: Readonly<Record<StepKind, Teller>> = {
  loss: tellLoss,
  duplicate: tellDuplicate,
  twoLeaders: tellTwoLeaders,
  election: tellElection,
  leaderless: tellElection,
  truncation: tellTruncation,
  shrink: tellIsrChange,
  expand: tellIsrChange,
  fenced: tellFenced,
  rejection: tellRejection,
  failure: tellFailure,
  fault: tellFault,
  repair: tellFault,
  stall: tellStall,
  advance: tellAdvance,
  stepDown: tellStepDown,
  proposal: tellProposal,
  reassignment: modelTelling,
  setting: modelTelling,
  commit: tellAdvance,
};

export interface StepText {
  readonly headline: string;
  /** The sentences after the headline; there is at least one. */
  readonly explanation: readonly string[];
  readonly text: string;
}

/** Caches the text of each step, because a growing run asks for the same steps again and again. */
const known = new WeakMap<
  readonly KeyEvent[],
  { language: Chosen; partition: PartitionIndex | null; text: StepText }
>();

/** A step's caption. If `track` shows one of several partitions, the step must concern that one, and the text omits the others. */
export function textOfStep(track: TrackHandle, step: StoryStep): StepText {
  const { keyEvents } = step;
  const [language, { partition }] = [chosen(), track];
  const cached = known.get(keyEvents);
  if (cached?.language === language && cached.partition === partition) return cached.text;
  const own = keyEventsIn(step, partition);
  const text = compose(
    track,
    own.filter((each) => !isImplied(each, own)),
  );
  known.set(keyEvents, { language, partition, text });
  return text;
}

/** The caption of one key event, as if its step had no others. */
export function textOfKeyEvent(track: TrackHandle, keyEvent: KeyEvent): StepText {
  return compose(track, [keyEvent]);
}

/**
 * Whether another key event already covers this one: the controller's response covers a proposal, and a zone's failure its
 * brokers'.
 */
function isImplied({ kind, partition, event }: KeyEvent, all: readonly KeyEvent[]): boolean {
  if (kind === 'proposal')
    return all.some((each) => each.partition === partition && each.kind !== 'proposal');
  return event.type.match(/^(Node|Voter)Changed$/) !== null && all[0]?.event.type === 'ZoneChanged';
}

function compose(track: TrackHandle, keyEvents: readonly KeyEvent[]): StepText {
  const main = mainOf(keyEvents);
  const tell = (each: KeyEvent): Telling =>
    TELLERS[each.kind](track.inPartition(each.partition ?? track.partition), each);
  const names = track.partition === null ? track.partitionNames : [];
  const name = names[main.partition ?? -1];
  const own = tell(main);
  const isOfFault = main.kind === 'fault' || main.kind === 'repair';
  const others = keyEvents.filter((each) => each !== main).sort(byGravity);
  const isBeside = ({ partition }: KeyEvent): boolean =>
    names.length === 0 || partition === null || partition === main.partition;
  const beside = others.filter(isBeside).map((each) => {
    const { replicas } = each.after.view.partition;
    // Drop this event's reasons, because the fault or the repair that began the step already explains it.
    if (isOfFault && (each.kind === 'twoLeaders' || each.kind === 'truncation'))
      return { ...tell(each), reasons: [] };
    if (each.kind !== 'reassignment') return tell(each);
    return { headline: t().replicasNow(brokersNamed(replicas)), reasons: [] };
  });
  const elsewhere = [
    ...groupBy(
      others.filter((each) => !isBeside(each)),
      ({ kind }) => kind,
    ),
  ].flatMap(([kind, some]) => {
    const named = [...new Set(some.map((each) => names[each.partition ?? 0] ?? ''))];
    const [first] = some;
    const isOfWatermark = kind === main.kind && (kind === 'stall' || kind === 'advance');
    const summary = isOfWatermark ? null : inPartitions(kind, named);
    if (summary !== null) return summary;
    if (kind === main.kind && first.key === main.key) return t().alsoIn(namedPartitions(named));
    const { headline, facts = [] } = tell(first);
    const also = named.length > 1 ? [t().alsoIn(namedPartitions(named.slice(1)))] : [];
    return [t().inPartition(named[0] ?? '', headline), ...facts, ...also];
  });
  const facts = [
    ...(own.facts ?? []),
    ...beside.flatMap(({ headline, facts = [] }: Telling) => [headline, ...facts]),
    ...elsewhere,
  ];
  const isCounted =
    main.count > 1 && main.kind !== 'loss' && (main.rejection?.senders.length ?? 0) < 2;
  // For a fault, its consequences come first, because they say more than the rule for that fault.
  const isFactFirst = isOfFault && beside.length > 0;
  const reasons = [
    ...(isFactFirst
      ? [...beside.flatMap((each) => each.reasons), ...own.reasons]
      : [...own.reasons, ...beside.flatMap((each) => each.reasons)]),
    ...(isCounted ? [repeatsOf(main)] : []),
  ];
  const kept: string[] = [];
  for (const reason of new Set(reasons)) {
    const fits = wordCount([...kept, reason, ...facts].join(' ')) <= EXPLANATION_WORDS_MAX;
    if (fits || (kept.length === 0 && !isFactFirst)) kept.push(reason);
  }
  const sentences = [...new Set(isFactFirst ? [...facts, ...kept] : [...kept, ...facts])];
  const explanation = sentences.length > 0 ? sentences : [conditionAfter(track, main)];
  const headline = name === undefined ? own.headline : t().inPartition(name, own.headline);
  return { headline, explanation, text: paragraph([headline, ...explanation]) };
}

function repeatsOf({ rejection, event, count }: KeyEvent): string {
  if (event.type === 'RecordFailed') return t().recordsFail(count);
  return (rejection === undefined ? t().repeats : t().requestsFail)(count);
}

/** The partition's condition after a key event. It serves as the explanation of a step that has none, such as a change of a setting. */
function conditionAfter(track: TrackHandle, { partition, views, after }: KeyEvent): string {
  const shown = partition ?? track.partition;
  const { sentence } = conditionIn(views[shown ?? 0] ?? after.view);
  const [first] = track.partitionNames;
  return shown === null && first !== undefined ? t().inPartition(first, sentence) : sentence;
}

/** One sentence which says that this kind of event happened in the named partitions; null for a kind without such a sentence. */
function inPartitions(kind: StepKind, names: readonly string[]): string | null {
  const partitions = namedPartitions(names);
  switch (kind) {
    case 'election':
    case 'leaderless':
    case 'shrink':
    case 'expand':
    case 'proposal':
    case 'stall':
    case 'advance':
    case 'truncation':
    case 'loss':
    case 'twoLeaders':
    case 'reassignment':
      return t()[`${kind}In`](partitions);
    default:
      return null;
  }
}
