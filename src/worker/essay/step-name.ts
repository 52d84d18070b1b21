import type { Command } from '../../core/command';
import { brokerOf } from '../../core/view';
import { designTalk as t } from '../messages/design-talk';
import type { FrameData } from '../protocol';

/** Names a step of a day after the most important thing in it. `frames` begin with the last one of the step before. */
export function stepName(
  [before, ...frames]: readonly FrameData[],
  commands: readonly Command[],
): string {
  const after = frames.at(-1);
  if (before === undefined || after === undefined) return t().waitingName;
  const given = commands.slice(before.step, after.step).map(({ type }) => type);
  const [was, is] = [before.view.partition, after.view.partition];
  const changes = after.view.brokers.map(({ brokerId, log, state }) => {
    const earlier = brokerOf(before.view, brokerId);
    return {
      growth: log.endOffset - (earlier?.log.endOffset ?? 0),
      restarts: state !== earlier?.state,
    };
  });
  if (given.includes('loseLog')) return t().diskName;
  if (given.includes('crash')) return t().crashName;
  if (given.includes('disconnect') || given.includes('setLink')) return t().faultName;
  if (is.leader !== was.leader)
    return is.leader === null ? t().noLeaderName : t().leaderName(is.leader);
  if (changes.some(({ growth }) => growth < 0)) return t().truncationName;
  if (given.includes('send')) return t().orderName;
  if (frames.some(({ event }) => event.type === 'RecordAcknowledged')) return t().savedName;
  if (given.includes('reconnect')) return t().repairName;
  if (changes.some(({ restarts }) => restarts)) return t().restartName;
  if (changes.some(({ growth }) => growth > 0)) return t().copyName;
  return is.isr.length < was.isr.length ? t().shrinkName : t().waitingName;
}
