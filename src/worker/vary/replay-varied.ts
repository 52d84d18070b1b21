import { InputError, LimitError } from '#core/model';
import type { TimelineModel } from '#engine/timeline-model';
import { openTrackOf, type TrackHandle } from '#engine/track-handle';
import { checkConfig } from '../validation/check-input';
import type { VariedRun } from '.';
import { invalidSetting } from './settings';

/**
 * Starts a varied run: `track` has the commands that it shares with the original, and `rest` are the commands still to give.
 * Throws a Rejection for a setting that the model does not accept.
 */
export function startVaried(
  model: TimelineModel<unknown>,
  original: TrackHandle,
  { config, commands, shared }: VariedRun,
): { track: TrackHandle; rest: VariedRun['commands'] } {
  if (shared !== null) return { track: original.upTo(shared), rest: commands.slice(shared) };
  try {
    return { track: openTrackOf(model, checkConfig(model.id, config)), rest: commands };
  } catch (error) {
    const isInvalid = error instanceof InputError && !(error instanceof LimitError);
    throw isInvalid ? invalidSetting(original, error) : error;
  }
}
