import type { SkipReason } from '../evidence';
import type { LineBuffer } from '../text/line-buffer';
import { decodingSink } from './decode';
import { gunzipSink } from './gzip';
import { concatenate, type ByteSink } from './sink';
import { contentOf, HEAD_BYTES } from './sniff';

/** Waits for the head of a file, and then unpacks, decodes or skips it. */
export function fileSink(
  lines: LineBuffer,
  skip: (reason: SkipReason) => void,
  isUnpacked = false,
): ByteSink {
  let head: Uint8Array = new Uint8Array(0);
  let sink: ByteSink | null = null;
  let isOpen = false;

  function choose(): ByteSink | null {
    const content = contentOf(head.subarray(0, HEAD_BYTES));
    if (content === 'binary' || content === 'unsupportedArchive') skip(content);
    else if (content !== 'gzip') return decodingSink(content, lines);
    // Nesting would multiply the limit on expansion.
    else if (isUnpacked) skip('unsupportedArchive');
    else return gunzipSink(fileSink(lines, skip, true), skip);
    return null;
  }

  function open(): boolean {
    isOpen = true;
    sink = choose();
    const wantsMore = sink?.push(head) ?? false;
    head = new Uint8Array(0);
    return wantsMore;
  }

  return {
    push(bytes) {
      if (isOpen) return sink?.push(bytes) ?? false;
      head = head.length === 0 && bytes.length >= HEAD_BYTES ? bytes : concatenate(head, bytes);
      return head.length < HEAD_BYTES || open();
    },
    end(isComplete) {
      if (!isOpen) open();
      sink?.end(isComplete);
    },
  };
}
