import { paragraph } from '../../i18n/words';
import type { Failure, RunInfo } from '../../worker/protocol';
import type { Route } from '../ui/routes/route';
import { shell as t } from './messages/shell';

/** The part of the URL that each field of a request comes from. */
const PART_OF_FIELD: Readonly<Record<string, string>> = {
  at: 'frame',
  frame: 'frame',
  scenario: 'scenario',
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
  if (run === null || route.kind === 'none' || route.kind === 'learn' || route.kind === 'sandbox')
    return null;
  const advice = t().openedInstead(run.title);
  if (route.kind === 'wrong') {
    return { kind: 'input', field: t().urlPart(route.field), reason: `${route.reason}.`, advice };
  }
  if (rejected?.field === 'link') return { ...rejected, advice };
  if (rejected?.field === 'run' && rejected.kind === 'not-found') {
    return {
      ...rejected,
      field: t().urlPart('run'),
      sentence: t().runIsElsewhere,
      advice: paragraph([t().askForSharedLink, advice]),
    };
  }
  const part = PART_OF_FIELD[rejected?.field ?? ''];
  if (rejected !== null && part !== undefined) {
    return {
      ...rejected,
      field: t().urlPart(part),
      advice: rejected.field === 'at' ? t().openedAtStart : advice,
    };
  }
  if (
    route.kind === 'scenario' &&
    run.scenarioId === route.scenarioId &&
    run.modelId !== route.modelId
  ) {
    return {
      kind: 'input',
      field: t().urlPart('model'),
      reason: t().wrongModel(route.modelId),
      advice: t().shownWithModel(run.modelTitle),
    };
  }
  return null;
}
