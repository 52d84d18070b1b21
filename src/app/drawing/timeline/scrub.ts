import type { Attachment } from 'svelte/attachments';

/** The callbacks of {@link scrub}. Positions are in px from the element's top left corner. */
export interface ScrubHandlers {
  readonly frameUnder: (x: number, y: number) => number;
  readonly onseek: (frame: number) => void;
  /** Reports the frame under the mouse and the mouse's position; null when it leaves or a drag begins. */
  readonly onhover: (frame: number | null, point?: Point) => void;
  /** A drag begins or ends. */
  readonly ondrag?: ((drags: boolean) => void) | undefined;
}

/** Pressing and dragging anywhere on the element seeks to the frame under the pointer, at once. */
export function scrub({
  frameUnder,
  onseek,
  onhover,
  ondrag,
}: ScrubHandlers): Attachment<HTMLElement> {
  return (element) => {
    const listening = new AbortController();
    const { signal } = listening;
    /** The element is measured once for a drag: measuring waits for the layout of the frame before. */
    let pressed: { readonly pointerId: number; readonly locate: Locate } | null = null;
    let last: number | null = null;

    const seek = (frame: number): void => {
      if (frame === last) return;
      last = frame;
      onseek(frame);
    };
    const release = (): void => {
      if (pressed !== null) ondrag?.(false);
      pressed = null;
      last = null;
    };

    element.addEventListener(
      'pointerdown',
      (event) => {
        if (event.button !== 0 || !event.isPrimary || isMark(event.target)) return;
        pressed = { pointerId: event.pointerId, locate: locatorFor(element) };
        ondrag?.(true);
        element.setPointerCapture(event.pointerId);
        const { x, y } = pressed.locate(event);
        onhover(null);
        seek(frameUnder(x, y));
      },
      { signal },
    );
    element.addEventListener(
      'pointermove',
      (event) => {
        // Once dragging, the height no longer matters: a label far from its step must not catch the pointer.
        if (pressed?.pointerId === event.pointerId) seek(frameUnder(pressed.locate(event).x, 0));
        else if (event.pointerType === 'mouse') {
          const { x, y } = locatorFor(element)(event);
          onhover(frameUnder(x, y), { x, y });
        }
      },
      { signal },
    );
    element.addEventListener('pointerup', release, { signal });
    element.addEventListener('pointercancel', release, { signal });
    element.addEventListener(
      'pointerleave',
      () => {
        onhover(null);
      },
      { signal },
    );
    return () => {
      listening.abort();
      release();
    };
  };
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

type Locate = (event: PointerEvent) => Point;

function locatorFor(element: HTMLElement): Locate {
  const { left, top, width } = element.getBoundingClientRect();
  const zoom = width === 0 ? 1 : element.offsetWidth / width;
  return ({ clientX, clientY }) => ({ x: (clientX - left) * zoom, y: (clientY - top) * zoom });
}

/** Whether an element is, or is in, a mark that handles its own clicks. */
export function isMark(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[role="button"]') !== null;
}
