export function markHasFocus(): boolean {
  return document.activeElement instanceof SVGElement;
}

/** Moves the focus to a mark; false if there is none. */
function focusOn(element: Element | null | undefined): boolean {
  if (!(element instanceof SVGElement)) return false;
  element.focus();
  return true;
}

/**
 * Moves the focus among the marks of the enclosing `data-walk` group, whose first mark is its tab stop. Down and Up
 * go through the others, in reverse if the group says so; Escape and both ends lead back. Returns whether the key was
 * used.
 */
export function walk(key: string, mark: Element): boolean {
  const group = mark.closest('[data-walk]');
  if (group === null) return false;
  const [home, ...others] = group.querySelectorAll('[role="button"]');
  if (key === 'Escape') return mark !== home && focusOn(home);
  if (key !== 'ArrowDown' && key !== 'ArrowUp') return false;
  const marks = [
    home,
    ...(group.getAttribute('data-walk') === 'reverse' ? others.reverse() : others),
  ];
  return focusOn(marks[marks.indexOf(mark) + (key === 'ArrowDown' ? 1 : -1)] ?? home);
}
