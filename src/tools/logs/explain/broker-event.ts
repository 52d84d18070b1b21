import type { BrokerEvent } from '../evidence';
import type { Explanation } from './explanation';
import { LESSONS } from './lessons';
import t from '#texts/log-brokers';

/** `earlier` is the event with which the broker's outage began, if it is away already. */
export function explainBrokerEvent(
  event: BrokerEvent,
  earlier: BrokerEvent | undefined,
): Explanation {
  const { broker, kind, sessionExpired } = event;
  const wasPlanned = earlier?.kind === 'controlledShutdown' || earlier?.kind === 'stopped';
  const candidates = [
    t().causeCrashed(broker),
    t().causePaused(broker),
    t().causeDisconnected(broker),
  ];
  const outage = wasPlanned
    ? { tone: 'neutral' as const, lesson: LESSONS.plannedStop }
    : {
        tone: 'warning' as const,
        causes: { candidates, check: t().checkOutage(broker) },
        lesson: LESSONS.fencing,
      };
  if (kind === 'stopped' && earlier?.kind === 'logDirFailed') {
    return {
      kind: 'shutdown',
      tone: 'bad',
      headline: t().stoppedByDisk(broker),
      details: [],
      lesson: null,
    };
  }
  switch (kind) {
    case 'logDirFailed':
      return {
        kind,
        tone: 'bad',
        headline: t().logDirFailed(broker),
        details: [t().logDirRule],
        lesson: null,
      };
    case 'fenced': {
      const why = wasPlanned
        ? [t().endsShutdown]
        : sessionExpired === true
          ? [t().noHeartbeat]
          : [];
      const details = [...why, t().fencingRule];
      return { ...outage, kind: 'fenced', headline: t().fenced(broker), details };
    }
    case 'zkSessionLost': {
      const details = [wasPlanned ? t().endsShutdown : t().registrationGone];
      return { ...outage, kind: 'sessionLost', headline: t().sessionLost(broker), details };
    }
    case 'unfenced':
      return {
        kind: 'unfenced',
        tone: 'good',
        headline: t().unfenced(broker),
        details: [t().backIsNotInSync],
        lesson: LESSONS.restartTooEarly,
      };
    case 'controlledShutdown':
    case 'stopped':
      return {
        kind: 'shutdown',
        tone: 'neutral',
        headline: t()[kind](broker),
        details: kind === 'stopped' ? [] : [t().shutdownRule],
        lesson: LESSONS.plannedStop,
      };
    case 'registered':
    case 'restarted':
      return {
        kind: 'start',
        tone: 'neutral',
        headline: t()[kind](broker),
        details: [t().startRule],
        lesson: LESSONS.rejoin,
      };
  }
}
