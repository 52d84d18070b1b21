/** The id of a what-if's run says how to make it again, so the other window can open it although it is never stored. */
import type { FrameIndex } from '../core/ids';
import type { WhatIf } from './what-if';

/** A question about one frame of a run, which can be another what-if. */
export interface AskedWhatIf extends WhatIf {
  readonly runId: string;
  readonly frame: FrameIndex;
}

export function whatIfId({ fault, target, frame, runId }: AskedWhatIf): string {
  return ['what-if', fault, target, frame, runId].join(':');
}

/** Null for any other id. The fault and the target are checked against the run later. */
export function readWhatIfId(id: string): AskedWhatIf | null {
  const [, fault, name, frame, runId] = /^what-if:(\w+):(\w+):(\d+):(.+)$/.exec(id) ?? [];
  if (runId === undefined) return null;
  const target = name === 'controller' || name === 'cluster' ? name : Number(name);
  return { fault: fault as WhatIf['fault'], target, frame: Number(frame), runId };
}
