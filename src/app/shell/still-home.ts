/** Removes the home page that is in the HTML. The application's own goes on from where that was scrolled to. */
export function removeStillHome(keepsPosition: boolean): void {
  const still = document.getElementById('still-home');
  if (still === null) return;
  const top = still.querySelector('main')?.scrollTop ?? 0;
  still.remove();
  if (!keepsPosition) return;
  // While it was hidden, the page could not take the focus.
  document.querySelector<HTMLElement>('main h1')?.focus({ preventScroll: true });
  document.querySelector('main')?.scrollTo({ top });
}
