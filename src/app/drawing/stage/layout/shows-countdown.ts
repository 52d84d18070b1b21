import type { Ms } from '../../../../core/ids';
import type { FrameData } from '../../../../worker/protocol';
import { silentBrokers } from './controller';
import { frameAt } from './countdown';
import { followersOf, lagMsOf } from './replicas';

/** Whether a lag ring, a session or a pause is counting on the stage at a time between two frames. */
export function showsCountdown(before: FrameData, frame: FrameData, nowMs: Ms): boolean {
  const { view } = frameAt({ before, after: frame.view, nowMs });
  return (
    silentBrokers(view).length > 0 ||
    followersOf(view).some((one) => one.counts && lagMsOf(view, one, nowMs) !== null) ||
    view.brokers.some(({ state }) => state === 'paused')
  );
}
