/** What the course knows about a lesson beyond the lesson format, which therefore stays as it was released. */
import type { Command } from '#core/command';
import type { ControlKind } from '#core/control';

export interface LessonGuide {
  /** The label of the step whose picture shows the problem, which is the lesson's first sentence. It must answer no question. */
  readonly symptom: string;
  /** The labels of the steps that get no figure in the article. */
  readonly withoutFigure?: readonly string[];
  /** In the order of the challenge's goal. */
  readonly challenge: readonly PartGuide[];
  /** The controls that its challenge shows: those that the task allows, and that the course has introduced. */
  readonly controls: readonly ControlKind[];
  /** What leads from the end of its article to the next lesson. */
  readonly transition: string;
}

/** The guide to one milestone of a goal. Its label says what must become true, and its nudge points at the mechanism. Neither names a move. */
interface PartGuide {
  /** Its line in the checklist. A goal with one part has none. */
  readonly label?: string;
  readonly nudge: string;
  /** One shortest way to reach it from the part before. Other ways are judged by how many of these they save. */
  readonly moves: readonly Command[];
}

export const WRITE = { type: 'produce', acks: 'all', values: ['x'] } as const satisfies Command;
export const crash = (node: number): Command => ({ type: 'crash', node });
export const start = (node: number): Command => ({ type: 'start', node });
export const pause = (node: number): Command => ({ type: 'pause', node });
export const resume = (node: number): Command => ({ type: 'resume', node });
export const isolate = (node: number): Command => ({ type: 'disconnect', node, holds: true });
export const shutDown = (broker: number): Command => ({ type: 'shutdown', broker });
