/** Renders the site in a thread of its own, while the build bundles the application. */
import { parentPort } from 'node:worker_threads';
import { renderSite } from './render-site';

parentPort?.postMessage(await renderSite());
