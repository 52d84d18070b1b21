/** Tells a lesson's own blocks from code, which is only shown. */
import { RETIRED_BLOCKS } from '#documents/migrations/lesson';
import type { Fence } from './verbatim';

/** A document has at most one of each. `course` is for the built-in lessons, and anyone else ignores it. */
export const SINGLE_BLOCKS = ['try', 'challenge', 'course'] as const;
/** JSON with the fields of a step that have no spelling in Markdown. */
export const FIELDS_BLOCK = 'step-fields';
export const TYPED_BLOCKS = ['run', 'predict', 'replay', 'include', 'try', 'challenge'];
const OWN = [...TYPED_BLOCKS, ...SINGLE_BLOCKS, ...RETIRED_BLOCKS, 'lesson', FIELDS_BLOCK];

export function nameOf({ info }: Fence): string {
  return info.split(' ')[0]?.toLowerCase() ?? '';
}

export function isCode(fence: Fence): boolean {
  return !OWN.includes(nameOf(fence));
}
