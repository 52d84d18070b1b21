/** An attachment that keeps the last line in view whenever `content` is replaced. */
export function scrollToEnd(content: unknown) {
  return (element: HTMLElement): void => {
    void content;
    element.scrollTop = element.scrollHeight;
  };
}
