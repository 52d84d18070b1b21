import { untrack } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import { getRunContext } from '../../run/context';
import { dependOn } from '../../ui/depend-on';

/** Fast playback reaches another frame with every paint, and nobody reads a table that often. In ms. */
const PAUSE_WHILE_PLAYING_MS = 150;

/**
 * The response to a request, which `follow` repeats when the run or its parameters change. One request is under way at a
 * time, and only the newest waits, so that playing and scrolling cannot fill the worker's queue.
 */
export function latestResponse<Params, Response>(
  paramsOf: () => Params,
  send: (params: Params) => Promise<Response>,
): { readonly current: Response | null; readonly follow: Attachment } {
  const { session, player } = getRunContext();
  let current = $state.raw<Response | null>(null);
  let waiting: { params: Params } | null = null;
  let isSending = false;

  async function sendWaiting(): Promise<void> {
    isSending = true;
    while (waiting !== null) {
      const { params } = waiting;
      waiting = null;
      await session.attempt(async () => {
        current = await send(params);
      });
      if (player.playing)
        await new Promise((resolve) => setTimeout(resolve, PAUSE_WHILE_PLAYING_MS));
    }
    isSending = false;
  }

  const follow: Attachment = () => {
    dependOn(session.run);
    waiting = { params: paramsOf() };
    if (!isSending) void untrack(sendWaiting);
    return () => {
      waiting = null;
    };
  };

  return {
    follow,
    get current() {
      return current;
    },
  };
}
