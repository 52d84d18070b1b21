import type { Attachment } from 'svelte/attachments';
import { nextPaint } from './pacing';
import type { Session } from './session.svelte';

/** For anything that drags through a run: loads each lesson whole, once its first picture is there. */
export function preloading(session: Session): Attachment {
  return () => {
    if (session.overview?.playing !== undefined) void nextPaint().then(() => session.preload());
  };
}
