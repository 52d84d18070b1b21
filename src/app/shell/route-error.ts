import type { Failure, RunInfo } from '../../worker/protocol';
import type { Route } from '../ui/routes/route';
import { shell as t } from './messages/shell';

/** The part of an address that a field of a request was taken from. */
const PART_OF_FIELD: Readonly<Record<string, string>> = {
  at: 'frame',
  frame: 'frame',
  scenario: 'scenario',
  run: 'run',
};

/**
 * What to say of an address whose part is wrong, was `refused` by the worker, or names another model than its
 * scenario’s; null: nothing. `run` is what is open now.
 */
export function routeFailure(
  link: Route,
  run: RunInfo | null,
  refused: Failure | null,
): Failure | null {
  if (run === null || link.kind === 'none' || link.kind === 'learn') return null;
  const advice = t().isOpenInstead(run.title);
  if (link.kind === 'wrong') {
    return { kind: 'input', field: t().address(link.field), reason: `${link.reason}.`, advice };
  }
  const part = PART_OF_FIELD[refused?.field ?? ''];
  if (refused !== null && part !== undefined) {
    return {
      ...refused,
      field: t().address(part),
      advice: refused.field === 'at' ? t().theStartIsOpen : advice,
    };
  }
  if (
    link.kind === 'scenario' &&
    run.scenarioId === link.scenarioId &&
    run.modelId !== link.modelId
  ) {
    return {
      kind: 'input',
      field: t().addressModel,
      reason: t().isNotAModel(link.modelId),
      advice: t().itIsShownWith(run.modelTitle),
    };
  }
  return null;
}
