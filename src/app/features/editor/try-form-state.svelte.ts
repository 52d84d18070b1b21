import type { ClientConfig } from '../../../core/clients-view';
import { capitalized, ended } from '../../../i18n/words';
import type { Scenario } from '../../../lessons/scenario';
import type { LessonEditor } from './editor.svelte';
import { draftOf, offersOf, tryItOf, type Draft, type Offers } from './try-draft';

/** The fields of a Try it. They depend on each other, so they can be invalid for a while, and then stay as they were typed. */
export class TryFormState {
  readonly fields: Draft | null;
  readonly offers: Offers;
  /** Why the fields are not saved; empty if they are. */
  problem = $state('');
  /** The newest save. They run one after the other. */
  private saving = Promise.resolve(true);
  /** The fields as they were at first, or at the newest save. */
  private sent: string;
  readonly lesson: Scenario;
  readonly resets: number;

  /** `earlier` has the texts of a form whose causes are out of date. */
  constructor(
    private readonly editor: LessonEditor,
    producer: ClientConfig | undefined,
    earlier: Draft | null,
  ) {
    this.lesson = editor.lesson;
    this.resets = editor.resets;
    this.offers = offersOf(this.lesson, producer);
    const [first] = this.offers.sliders;
    const texts = earlier && {
      question: earlier.question,
      explanation: earlier.explanation,
      outcome: earlier.outcome,
      regions: earlier.regions,
    };
    const given = first === undefined ? null : draftOf(this.lesson, first);
    this.fields = $state(given && { ...given, ...texts });
    this.sent = JSON.stringify(given);
  }

  /** Resolves with whether the fields were accepted. */
  save(): Promise<boolean> {
    this.sent = JSON.stringify(this.fields);
    this.saving = this.saving.then(() => this.store());
    return this.saving;
  }

  /** Keeps the fields from being saved until they change again. */
  reject(problem: string): void {
    this.sent = JSON.stringify(this.fields);
    this.problem = problem;
  }

  /** Also saves a field whose change the browser has not reported yet. */
  async flush(): Promise<void> {
    await (this.sent === JSON.stringify(this.fields) ? this.saving : this.save());
  }

  private async store(): Promise<boolean> {
    const { fields, offers, lesson } = this;
    const slider = offers.sliders[fields?.slider ?? -1];
    if (fields === null || slider === undefined || this.resets !== this.editor.resets) return false;
    const chosen = { slider, switch: offers.switches[fields.switch] };
    const failure = await this.editor.saveTryIt(
      tryItOf($state.snapshot(fields) as Draft, lesson, chosen),
    );
    this.problem = failure === null ? '' : capitalized(ended(failure.reason));
    return failure === null;
  }
}

const states = new WeakMap<LessonEditor, TryFormState>();

/** The state outlasts its form, until something else changes the Try it, or the steps that a new one would copy. */
export function tryFormOf(editor: LessonEditor, producer: ClientConfig | undefined): TryFormState {
  const { lesson, resets } = editor;
  const known = states.get(editor);
  if (
    known?.resets === resets &&
    (lesson.tryIt !== undefined || known.lesson.steps === lesson.steps)
  )
    return known;
  const state = new TryFormState(editor, producer, known?.resets === resets ? known.fields : null);
  states.set(editor, state);
  return state;
}

/** Saves what was typed into the form. Resolves with why that failed; empty if it did not. */
export async function flushTryForm(editor: LessonEditor): Promise<string> {
  const state = states.get(editor);
  if (state?.resets !== editor.resets) return '';
  await state.flush();
  return state.problem;
}
