/**
 * The height in px that an element needs at its width. It fills its frame through `min-height`, which is lifted while
 * it is measured. Otherwise the result would include the frame's own height, and a frame could never shrink.
 */
export function neededHeight(element: HTMLElement): number {
  element.style.minHeight = '0';
  const { height } = element.getBoundingClientRect();
  element.style.minHeight = '';
  return Math.ceil(height);
}
