import type { ToolOpener } from '#app/run/page-tool';
import { readIncident } from '../incident/incident-file';
import { isLog } from './is-log';
import { logs } from './logs.svelte';
import { openLogs } from './open-logs';

/** Folders, and inputs among which there is a Kafka log, all go to “Read your logs”. */
export const opener: ToolOpener = {
  async accepts(inputs) {
    const plain = inputs.filter((input) => typeof input === 'string' || input instanceof File);
    if (plain.length < inputs.length) return true;
    for (const input of plain)
      if (await isLog(input, location.hash.startsWith('#/logs'))) return true;
    return false;
  },
  openInputs: openLogs,
  files: {
    incident(source) {
      logs.openShared(readIncident(source));
    },
  },
};
