import type { EventData, EventType, SimulationEvent } from '#core/event';
import type { FrameIndex, CommandNumber } from '#core/ids';
import type { Highlight } from '#core/subject';
import type { ClusterView } from '#core/view';
import type { Importance } from './importance';
import type { Mark } from './mark';
import type { ModelRows } from './rows';

/** A value, or a function that finds it in the event. */
type Given<Event, Value> = Value | ((event: Event) => Value);

/** All that the product knows about one type of event. */
export interface Meaning<Event> {
  /** This and `mark` are read for every recorded frame, so they must be cheap. */
  readonly importance: Given<Event, Importance>;
  readonly mark: Given<Event, Mark>;
  /** What the stage points at. */
  readonly subject: Given<Event, readonly Highlight[]>;
  /** Present if the stage words the event in a note. */
  readonly isNoted?: true;
  /**
   * The frame that made the event happen, searched in the rows from the frame `before` it, so that nothing is replayed.
   * Null or absent if its own command or a timer did.
   */
  readonly cause?: (
    rows: ModelRows,
    event: Event,
    before: FrameIndex,
    effect: Effect,
  ) => FrameIndex | null;
  /** Present tense, subject first, with the values that decided it. The views are the cluster around the event. */
  readonly sentence: (event: Event, before: ClusterView, after: ClusterView) => string;
}

/** One entry for each of these types of event. */
export type Meanings<Type extends EventType> = {
  readonly [Each in Type]: Meaning<SimulationEvent & Extract<EventData, { type: Each }>>;
};

/** A frame whose cause is wanted. */
export interface Effect {
  readonly index: FrameIndex;
  readonly event: SimulationEvent;
  /** The first frame of its command. */
  readonly commandStart: FrameIndex;
  /** The first frame of any command; without it, a request is not traced back to its sending. */
  readonly startOfCommand?: (commandNumber: CommandNumber) => FrameIndex | undefined;
}

/** The cause of an event that follows from the frame before, if that belongs to the same command. */
export function previousInCommand(
  _rows: ModelRows,
  _event: unknown,
  before: FrameIndex,
  { commandStart }: Effect,
): FrameIndex | null {
  return before >= commandStart ? before : null;
}

/** A model's table of meanings, asked about one event. Each function throws TypeError for another model's event. */
export interface EventReader {
  readonly importanceOf: (event: SimulationEvent) => Importance;
  readonly markOf: (event: SimulationEvent) => Mark;
  readonly subjectOf: (event: SimulationEvent) => EventSubject;
  readonly causeOf: (rows: ModelRows, effect: Effect) => FrameIndex | null;
  readonly sentenceOf: Meaning<SimulationEvent>['sentence'];
}

export interface EventSubject {
  readonly highlights: readonly Highlight[];
  readonly isNoted: boolean;
}

export function readerOf(meanings: Partial<Meanings<EventType>>): EventReader {
  // The compiler cannot see that an entry only gets the events of its own type.
  const entries = new Map(Object.entries(meanings) as [EventType, Meaning<SimulationEvent>][]);
  const entryOf = ({ type }: SimulationEvent): Meaning<SimulationEvent> => {
    const entry = entries.get(type);
    if (entry === undefined) throw new TypeError(`the model has no event ${type}`);
    return entry;
  };
  return {
    importanceOf: (event) => valueOf(entryOf(event).importance, event),
    markOf: (event) => valueOf(entryOf(event).mark, event),
    subjectOf(event) {
      const { subject, isNoted = false } = entryOf(event);
      return { highlights: valueOf(subject, event), isNoted };
    },
    causeOf: (rows, effect) =>
      entryOf(effect.event).cause?.(rows, effect.event, effect.index - 1, effect) ?? null,
    sentenceOf: (event, before, after) => entryOf(event).sentence(event, before, after),
  };
}

function valueOf<Value extends string | number | readonly Highlight[]>(
  given: Given<SimulationEvent, Value>,
  event: SimulationEvent,
): Value {
  return typeof given === 'function' ? given(event) : given;
}

/** The importance and the mark of an event that tells several things, from one row for each `change`. */
export function byChange<Change extends string>(
  rows: Readonly<Record<Change, readonly [Importance, Mark]>>,
): Pick<Meaning<{ readonly change: Change }>, 'importance' | 'mark'> {
  return { importance: ({ change }) => rows[change][0], mark: ({ change }) => rows[change][1] };
}
