/** Attachment: brings the line of the playhead into its scrolling list, or else into the side panel, without moving the page. */
export function revealLine(node: HTMLElement): void {
  const panel = node.closest('[data-lines], #side-panel');
  if (panel === null) return;
  const [line, shown] = [node.getBoundingClientRect(), panel.getBoundingClientRect()];
  if (line.top >= shown.top && line.bottom <= shown.bottom) return;
  panel.scrollTop += line.top - shown.top - Math.max(0, shown.height - line.height) / 2;
}
