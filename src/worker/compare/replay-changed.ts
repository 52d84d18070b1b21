import { InputError, LimitError } from '../../core/model';
import type { TrackHandle } from '../../engine/track-handle';
import type { SettingChanges } from '../protocol';
import { timedCommands } from '../runs/create-run';
import { replay } from '../runs/replay';
import type { Run } from '../storage/run';
import { checkConfig } from '../validation/check-input';
import { invalidSetting, withChanges } from './changed-settings';

/** A run's commands, replayed under other settings. Rejects with a Rejection for a setting that does not apply. */
export async function replayChanged(
  { run, track }: { readonly run: Run; readonly track: TrackHandle },
  changes: SettingChanges,
): Promise<TrackHandle> {
  // The timed form leaves out commands about one message, and their absence would show up as a difference.
  const hasMessageCommands = track.commands.some((command) => 'message' in command);
  const { config, commands } = withChanges(
    {
      modelId: run.modelId,
      config: track.config,
      commands: hasMessageCommands ? track.commands : timedCommands(track),
    },
    changes,
  );
  try {
    return await replay({ run: { ...run, config: checkConfig(run.modelId, config) }, commands });
  } catch (error) {
    const isInvalid = error instanceof InputError && !(error instanceof LimitError);
    throw isInvalid ? invalidSetting(track, error) : error;
  }
}
