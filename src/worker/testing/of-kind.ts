import type { RunInfo, RunKind, RunOfKind } from '../protocol';

export function ofKind<Kind extends RunKind['kind']>(kind: Kind, run: RunInfo): RunOfKind<Kind> {
  if (run.kind !== kind)
    throw new Error(`Expected a run of the kind ${kind}, and got ${run.kind}.`);
  return run as RunOfKind<Kind>;
}
