import { EMBED_VERSION } from './limits';
import type { EmbedMessage } from './host-message';

/** The page around this one, as far as it may be talked to. */
export interface Host {
  tell(message: EmbedMessage): void;
  /** The listener of what it says; there is one. */
  listen(listener: (data: unknown) => void): void;
}

/**
 * The parent page. With an `origin`, only a parent of that origin is told anything or heard. Without one, the parent
 * is never heard, and is told only the height, which a snippet needs before its author knows where it will be pasted.
 */
export function hostOf(origin: string | null): Host {
  const { parent } = window;
  const isAlone = parent === window;
  return {
    tell: (message) => {
      const receiver = origin ?? (message.type === 'height' ? '*' : null);
      if (isAlone || receiver === null) return;
      // The browser gives it to this origin alone, whatever page is there by now.
      parent.postMessage({ isrscope: EMBED_VERSION, ...message }, receiver);
    },
    listen: (listener) => {
      if (isAlone || origin === null) return;
      addEventListener('message', (event: MessageEvent<unknown>) => {
        if (event.source === parent && event.origin === origin) listener(event.data);
      });
    },
  };
}
