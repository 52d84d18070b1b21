import type { SkipReason } from '../evidence';
import type { LineBuffer } from '../text/line-buffer';
import { Bundle } from './bundle';
import { parsingSink } from './cursor';
import { decodingSink } from './decode';
import { Expansion } from './expansion';
import { gunzipSink } from './gzip';
import { concatenate, IGNORING_SINK, type ByteSink } from './sink';
import { contentOf, HEAD_BYTES, type Content } from './sniff';
import { parseTar } from './tar';
import { parseZip } from './zip';

/** Damage at its start makes a bundle look like any binary file, which would raise no doubt. `._` marks macOS metadata. */
const BUNDLE_NAME = /(?:^|[/\\])(?!\._)[^/\\]*\.(?:zip|tgz|tar(?:\.gz)?)$/i;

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
        return decodingSink(content, destination.linesOf(name));
    }
  }

  function open(name: string, layers: Layers): ByteSink {
    return sniffingSink((content) => {
      const sink = sinkFor(name, content, layers);
      const isPackedInput = !layers.gzip && !layers.bundle && !content.startsWith('utf');
      return isPackedInput ? expansion.counting(sink) : sink;
    });
  }

  return open(inputName, { gzip: false, bundle: false });
}

/** Waits for the head of a file, which decides where its bytes go. A file that broke off before any byte goes nowhere. */
function sniffingSink(choose: (content: Content) => ByteSink): ByteSink {
  let head: Uint8Array = new Uint8Array(0);
  let sink: ByteSink | null = null;
  let wantsMore = true;

  function open(): ByteSink {
    const chosen = choose(contentOf(head.subarray(0, HEAD_BYTES)));
    wantsMore = chosen.push(head);
    head = new Uint8Array(0);
    return chosen;
  }

  return {
    push(bytes) {
      if (sink !== null) return (wantsMore &&= sink.push(bytes));
      head = head.length === 0 && bytes.length >= HEAD_BYTES ? bytes : concatenate(head, bytes);
      if (head.length >= HEAD_BYTES) sink = open();
      return wantsMore;
    },
    end(isComplete) {
      if (isComplete || head.length > 0) sink ??= open();
      sink?.end(isComplete);
    },
  };
}
