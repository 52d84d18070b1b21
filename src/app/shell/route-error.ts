import type { Failure, RunInfo } from '../../worker/protocol';
import type { Route } from '../ui/routes/route';
import { shell as t } from './messages/shell';

/** The part of the URL that each field of a request comes from. */
const PART_OF_FIELD: Readonly<Record<string, string>> = {
  at: 'frame',
  frame: 'frame',
  scenario: 'scenario',
  run: 'run',
};

/**
 * The error for a URL that is malformed, was rejected by the worker, or names the wrong model for its scenario.
 * Null if there is none. `run` is what is open instead.
 */
export function routeFailure(
  route: Route,
  run: RunInfo | null,
  rejected: Failure | null,
): Failure | null {
  if (run === null || route.kind === 'none' || route.kind === 'learn') return null;
  const advice = t().isOpenInstead(run.title);
  if (route.kind === 'wrong') {
    return { kind: 'input', field: t().address(route.field), reason: `${route.reason}.`, advice };
  }
  const part = PART_OF_FIELD[rejected?.field ?? ''];
  if (rejected !== null && part !== undefined) {
    return {
      ...rejected,
      field: t().address(part),
      advice: rejected.field === 'at' ? t().theStartIsOpen : advice,
    };
  }
  if (
    route.kind === 'scenario' &&
    run.scenarioId === route.scenarioId &&
    run.modelId !== route.modelId
  ) {
    return {
      kind: 'input',
      field: t().addressModel,
      reason: t().isNotAModel(route.modelId),
      advice: t().itIsShownWith(run.modelTitle),
    };
  }
  return null;
}
