import type { Scenario } from '../../../lessons/scenario';
import { draftOf, type Draft, type Offers } from './try-draft';

class UnsavedDraft {
  readonly fields: Draft;
  private readonly saved: string;

  constructor(fields: Draft) {
    this.saved = JSON.stringify(fields);
    this.fields = $state(fields);
  }

  get isChanged(): boolean {
    return JSON.stringify(this.fields) !== this.saved;
  }
}

let latest: { readonly key: string; readonly draft: UnsavedDraft } | null = null;

/** What was typed into the form of a Try it. It outlasts the form, until the saved Try it or the offers change. */
export function draftFor(lesson: Scenario, { sliders }: Offers): UnsavedDraft | null {
  const [first] = sliders;
  if (first === undefined) return null;
  const key = JSON.stringify([lesson.id, lesson.tryIt ?? sliders.map(({ varies }) => varies)]);
  if (latest?.key !== key) latest = { key, draft: new UnsavedDraft(draftOf(lesson, first)) };
  return latest.draft;
}
