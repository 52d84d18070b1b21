import { brokerOf, isUp } from '#core/view';
import { brokersNamed, capitalized, paragraph } from '#i18n/words';
import { deposedLeadersIn } from '../key-events';
import t from '#texts/step-words';
import type { KeyEvent } from '../step';
import { controllersReasons, isrNow } from './isr';
import { modelTelling, obstacleOf, type Teller } from './telling';

function isrFacts({ before, after }: KeyEvent): readonly string[] {
  const isSame = before.view.partition.isr.join() === after.view.partition.isr.join();
  return isSame ? [] : [isrNow(after.view)];
}

export const tellElection: Teller = (track, keyEvent) => {
  const { event, before, after } = keyEvent;
  const { leader, leaderEpoch } = after.view.partition;
  const facts = isrFacts(keyEvent);
  const cause = controllersReasons(track, keyEvent);
  if (leader === null)
    return { headline: t().losesLeader, facts, reasons: [...cause, t().noSafeReplica] };
  const elected = t().elected(leader, leaderEpoch);
  if (event.type !== 'PartitionChanged') {
    const reasons = event.type === 'LeaderElected' ? [t().promoted] : [];
    return {
      headline: elected,
      facts,
      reasons: [...modelTelling(track, keyEvent).reasons, ...reasons],
    };
  }
  const { election } = event;
  if (election === 'unclean') {
    const headline = t().electedUnclean(leader, leaderEpoch);
    return { headline, facts, reasons: [t().unclean, ...cause] };
  }
  const own = brokerOf(after.view, leader);
  if (!isUp(own?.state)) {
    const headline = t().electedWhileDown(leader, leaderEpoch);
    return { headline, facts, reasons: [paragraph([...cause, t().notNoticed(leader)])] };
  }
  if (election === 'lastKnown' || election === 'preferred')
    return { headline: elected, facts, reasons: [t()[election], ...cause] };
  // Do not blame the new leader for committed records that an earlier leader had already lost.
  const { committed, lastLeader } = before.history;
  if ((own?.log.endOffset ?? 0) < Math.min(committed.end, lastLeader?.log.endOffset ?? Infinity))
    return { headline: elected, facts, reasons: [t().incomplete(leader), ...cause] };
  return {
    headline: elected,
    facts,
    reasons: [...cause, election === 'elr' ? t().fromElr : t().fromIsr],
  };
};

export const tellTwoLeaders: Teller = (track, { frame, after: { view } }) => {
  const deposed = deposedLeadersIn(view);
  const [broker = 0] = deposed;
  const whyNot = track.whyNot(frame, { of: 'keepSession', broker });
  const who = capitalized(brokersNamed(deposed));
  return {
    headline: t().twoLeaders(who, deposed.length, view.partition.leader ?? '?'),
    reasons: [whyNot ? t().unawareBecause(broker, obstacleOf(whyNot)) : t().unaware(broker)],
  };
};

export const tellStepDown: Teller = (track, keyEvent) => {
  const { event } = keyEvent;
  if (event.type !== 'BecameFollower') return modelTelling(track, keyEvent);
  return { headline: t().stepsDown(event.broker), reasons: [t().learnsOfEpoch(event.leaderEpoch)] };
};
