import type { Attachment } from 'svelte/attachments';
import { nextPaint } from './pacing';
import type { Session } from './session.svelte';

/** Preloads all frames of a run with a playing axis after its first paint. Attach this to a component that drags through a run. */
export function preloading(session: Session): Attachment {
  return () => {
    if (session.overview?.playing !== undefined) void nextPaint().then(() => session.preload());
  };
}
