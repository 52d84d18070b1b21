/** A what-if as a short lesson: the cluster before it, the fault, the important moments, and the outcome. */
import type { NamedSubject } from '../../core/subject';
import { mostImportant } from '../../engine/importance';
import { nameOfMark } from '../../engine/mark';
import { DEFAULT_PLAN } from '../../engine/playback/transition';
import { chosen } from '../../i18n/messages';
import { firstSentence, paragraph, roundedDuration } from '../../i18n/words';
import { DebriefCase } from '../debrief/debrief-case';
import { timeOf } from '../debrief/step';
import { clusterStateAt } from '../frames/cluster-state';
import { headlineOf } from '../frames/headline';
import type { Script } from '../frames/subject/script';
import { whatIf as t } from '../messages/what-if';
import type { Staging, StepInfo } from '../protocol';
import type { Narration } from '../runs/open-run';
import type { WhatIfAnswer } from './answer';
import { momentsOf, type Moment } from './moments';
import type { PlayedOut } from './play-out';

const OVERVIEW: NamedSubject = { topics: ['producer', 'isr', 'minIsr', 'highWatermark'] };

interface Narrated extends PlayedOut {
  readonly question: () => string;
  readonly answer: () => WhatIfAnswer;
  /** That of the step at which it was asked. */
  readonly staging: Staging;
}

export function narrationOf(narrated: Narrated): Narration {
  const { track, start, before, faultEnd, acks } = narrated;
  const end = track.frameCount - 1;
  const fault = { from: before + 1, to: faultEnd + 1 };
  const moments = [
    { ...fault, main: mostImportant(track.rows.importances, fault) ?? faultEnd },
    ...momentsOf(narrated),
  ];
  const stops = [
    { firstFrame: start, frame: start, named: OVERVIEW },
    ...moments.map(({ from, to }) => ({ firstFrame: from, frame: to - 1, named: {} })),
    { firstFrame: end, frame: end, named: OVERVIEW },
  ];
  const nameOf = (frame: number): string =>
    nameOfMark(track.rows.marks[frame] ?? 'clock') ??
    (frame <= faultEnd
      ? t().faultStep
      : t().after(roundedDuration(timeOf(track, frame) - timeOf(track, before))));
  return {
    script: scriptOf(narrated, stops),
    info() {
      const { outcome, state, causes } = narrated.answer();
      const words = [
        [
          t().questionStep,
          narrated.question(),
          clusterStateAt(track, start).text,
          ...(narrated.lasting.length > 0 ? [t().faultsLast] : []),
          t().producerWrites(acks),
        ],
        ...moments.map((moment, at) => [
          nameOf(moment.main),
          at === 0 ? faultCaption(narrated) : momentCaption(narrated, moment),
        ]),
        [t().outcomeStep, outcome, state],
      ];
      const beats = stops.map(({ firstFrame, frame }, at): StepInfo => {
        const [name = '', ...sentences] = words[at] ?? [];
        const place = { firstFrame, frame, step: track.stepOf(frame), nowMs: timeOf(track, frame) };
        return { ...place, label: String(at), name, text: paragraph(sentences) };
      });
      const whatIf = { question: narrated.question(), outcome, causes };
      return { language: chosen().language, beats, tryIt: null, whatIf };
    },
  };
}

/** One loss can be several events, and the picture shows their sum. */
function momentCaption({ track }: PlayedOut, moment: Moment): string {
  const query = { of: { kind: 'lost' }, upTo: moment.to - 1, partition: null } as const;
  const loss =
    track.rows.marks[moment.main] === 'lost' ? new DebriefCase(track, query).debrief() : null;
  return loss?.headline ?? headlineOf(track, moment).text;
}

/** Of several commands, each gets one sentence. */
function faultCaption({ track, before, faultEnd }: PlayedOut): string {
  const captions = track.stepStarts
    .filter((from) => from > before && from <= faultEnd)
    .map((from) => headlineOf(track, { from, to: track.lastFrameOf(track.stepOf(from)) + 1 }).text);
  return paragraph(captions.length > 1 ? captions.map(firstSentence) : captions);
}

function scriptOf({ track, staging: given }: Narrated, stops: Script['stops']): Script {
  const staging: Staging = {
    ...given,
    use: 'lesson',
    named: [],
    withheld: [],
    hasTiles: false,
    unusedCards: given.unusedCards.filter((card) => card === 'consumer'),
    longestLog:
      given.longestLog === null
        ? null
        : Math.max(given.longestLog, ...track.end.view.brokers.map(({ log }) => log.endOffset)),
  };
  return {
    stops,
    askedAt: [],
    isrAskedAt: [],
    plan: { ...DEFAULT_PLAN, showsEpochs: staging.coloursEpochs },
    stagingAt: () => staging,
    stepEndingAt: (frame) => stops.find((stop) => stop.frame === frame),
  };
}
