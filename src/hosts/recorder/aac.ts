/** The AAC encoder for an MP4 with sound. Browsers on Linux have none, and one encoder gives the same sound everywhere. */
import { registerAacEncoder } from '@mediabunny/aac-encoder';

// The page's CSP forbids WebAssembly and a worker from a blob. A worker from the page's origin has a policy of its own.
Reflect.set(globalThis, Symbol.for('@mediabunny/aac-encoder:workerUrl'), '/encoder-aac/worker.js');
registerAacEncoder();
