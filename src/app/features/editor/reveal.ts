/** Attachment that scrolls a list item into view when its form opens. */
export function revealItem(form: HTMLElement): void {
  const item = form.parentElement;
  item?.scrollIntoView({ block: 'nearest' });
  // If the item is taller than the panel, its top matters most.
  item?.firstElementChild?.scrollIntoView({ block: 'nearest' });
}
