/** An attachment that keeps the last line in view whenever `lines` is replaced. */
export function scrollToEnd(lines: readonly unknown[]) {
  return (element: HTMLElement): void => {
    if (lines.length > 0) element.scrollTop = element.scrollHeight;
  };
}
