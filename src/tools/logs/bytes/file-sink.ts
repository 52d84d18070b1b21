import type { SkipReason } from '../evidence';
import { LIMITS } from '../limits';
import type { LineBuffer } from '../text/line-buffer';
import { Bundle, METADATA } from './bundle';
import { parsingSink } from './cursor';
import { decodingSink } from './decode';
import { Expansion } from './expansion';
import { gunzipSink } from './gzip';
import { concatenate, IGNORING_SINK, type ByteSink } from './sink';
import { contentOf, endsLikeZip, HEAD_BYTES, type Content } from './sniff';
import { parseTar } from './tar';
import { parseZip } from './zip';

/** Damage at its start makes a bundle look like any binary file, which would raise no doubt. */
const BUNDLE_NAME = /\.(?:zip|tgz|tar(?:\.gz)?)$/i;
/** Only the first part of a split archive has a signature, and any other can begin with the text of a stored member. */
const PART_NAME = /\.(?:z\d{2,}|(?:zip|7z|tgz|tar(?:\.gz)?)\.(?:\d{3}|a[a-z]))$/i;

/** Where the files of an input go. */
export interface Destination {
  /** Begins a file. The one before it has ended. */
  linesOf(name: string): LineBuffer;
  skip(name: string, reason: SkipReason): void;
  /** Returns whether the zip or tar file is to be read. */
  beginBundle(): boolean;
  endBundle(): void;
}

/** What a file is inside. Each layer may appear only once. */
interface Layers {
  readonly gzip: boolean;
  readonly bundle: boolean;
}

/** Unpacks, decodes or skips one input. */
export function fileSink(inputName: string, destination: Destination): ByteSink {
  const expansion = new Expansion(() => {
    destination.skip(inputName, 'expandsTooFar');
  });

  function skipped(name: string, reason: SkipReason): ByteSink {
    // It still counts as a file.
    destination.linesOf(name);
    destination.skip(name, reason);
    return IGNORING_SINK;
  }

  function bundleSink(name: string, format: 'zip' | 'tar'): ByteSink {
    const bundle = new Bundle(
      name,
      (member) => open(member, { gzip: false, bundle: true }),
      (member, reason) => {
        destination.skip(member, reason);
      },
    );
    return parsingSink(
      (cursor) =>
        format === 'zip' ? parseZip(cursor, bundle, expansion) : parseTar(cursor, bundle),
      (outcome) => {
        if (outcome === 'damaged') destination.skip(name, 'damagedArchive');
        bundle.end(outcome === 'finished');
        destination.endBundle();
      },
    );
  }

  function sinkFor(name: string, content: Content, layers: Layers): ByteSink {
    if (METADATA.test(name)) return content === 'binary' ? skipped(name, content) : IGNORING_SINK;
    if (PART_NAME.test(name) && (content === 'binary' || content.startsWith('utf')))
      return skipped(name, 'unsupportedArchive');
    switch (content) {
      case 'binary':
        return skipped(name, BUNDLE_NAME.test(name) ? 'damagedArchive' : content);
      case 'unsupportedArchive':
        return skipped(name, content);
      case 'gzip':
        if (layers.gzip) return skipped(name, 'nestedArchive');
        return gunzipSink(open(name, { ...layers, gzip: true }), expansion, () => {
          destination.skip(name, 'damagedArchive');
        });
      case 'zip':
      case 'tar':
        if (layers.bundle) return skipped(name, 'nestedArchive');
        return destination.beginBundle()
          ? bundleSink(name, content)
          : skipped(name, 'unsupportedArchive');
      case 'utf-8':
      case 'utf-16le':
      case 'utf-16be':
        if (!/\.zip$/i.test(name)) return decodingSink(content, destination.linesOf(name));
        // The last part of a split zip file has the archive's name, and only its end tells it from a misnamed text.
        return sniffingSink(LIMITS.heldBundleBytes, (bytes) =>
          bytes.length >= LIMITS.heldBundleBytes || endsLikeZip(bytes)
            ? skipped(name, 'unsupportedArchive')
            : decodingSink(content, destination.linesOf(name)),
        );
    }
  }

  function open(name: string, layers: Layers): ByteSink {
    return sniffingSink(HEAD_BYTES, (head) => {
      const content = contentOf(head.subarray(0, HEAD_BYTES));
      const sink = sinkFor(name, content, layers);
      const isPackedInput = !layers.gzip && !layers.bundle && !content.startsWith('utf');
      return isPackedInput ? expansion.counting(sink) : sink;
    });
  }

  return open(inputName, { gzip: false, bundle: false });
}

/** Waits for `length` bytes of a file, which decide where it goes. A file that broke off before any byte goes nowhere. */
function sniffingSink(length: number, choose: (head: Uint8Array) => ByteSink): ByteSink {
  const parts: Uint8Array[] = [];
  let held = 0;
  let sink: ByteSink | null = null;
  let wantsMore = true;

  function open(): ByteSink {
    const head = concatenate(parts.splice(0));
    const chosen = choose(head);
    wantsMore = chosen.push(head);
    return chosen;
  }

  return {
    push(bytes) {
      if (sink !== null) return (wantsMore &&= sink.push(bytes));
      parts.push(new Uint8Array(bytes));
      if ((held += bytes.length) >= length) sink = open();
      return wantsMore;
    },
    end(isComplete) {
      if (isComplete || held > 0) sink ??= open();
      sink?.end(isComplete);
    },
  };
}
