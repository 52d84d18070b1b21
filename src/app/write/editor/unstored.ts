/** Asks before the tab is closed while it has text that the browser has not stored, also after the editor has closed. */

const lessonIds = new Set<string>();

function ask(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

/** A page with a listener for `beforeunload` cannot be restored by Back, so there is one only while it is needed. */
export function setUnstored(lessonId: string, isUnstored: boolean): void {
  if (isUnstored) lessonIds.add(lessonId);
  else lessonIds.delete(lessonId);
  if (lessonIds.size > 0) addEventListener('beforeunload', ask);
  else removeEventListener('beforeunload', ask);
}
