// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - ZN-2 Network partition of a zone (KIP-36)
// - 0.4 Commands, time and message delivery (BrokerMetadataPublisher.onMetadataUpdate)

import { linkOf } from '#sim/core/view';
import type { EndPoint } from '#base/ids';
import type { Explanation, Fact } from '#sim/core/model';
import { because } from '#sim/core/why';
import { milliseconds, nodeNamed } from '#base/i18n/words';
import linkStates from '#texts/link-state';
import t from '#texts/kafka-link';
import zoneWhy from '#texts/zone-why';
import type { KafkaState } from '../state';
import { messagesIn } from '../in-flight';
import { isAmong, partitionedLinks } from '../zones/network';

interface Direction {
  readonly from: EndPoint;
  readonly to: EndPoint;
}

/** What a link does with messages in each direction, and what depends on it. */
export function explainLink(state: KafkaState, { from, to }: Direction): Explanation {
  const directions = [
    { from, to },
    { from: to, to: from },
  ];
  const [there, back] = directions.map((way) => {
    const link = linkOf(state, way.from, way.to);
    return link?.holds === true ? 'outage' : (link?.state ?? 'open');
  });
  const sentence = there === back && there !== undefined ? t()[there] : t().asymmetric;
  const ends = [from, to];
  const crossesPartition = isAmong(partitionedLinks(state), { from, to });
  const carries = ends.includes('client')
    ? t().carriesClientRequests
    : ends.includes('controller')
      ? t().carriesHeartbeats(milliseconds(state.settings.brokerSessionTimeoutMs))
      : t().carriesFetches(milliseconds(state.config.replicaLagTimeMaxMs));
  return {
    sentence: sentence(nodeNamed(from), nodeNamed(to)),
    why: because(crossesPartition ? 'ZN-2' : '0.4'),
    notes: [
      ...(crossesPartition ? [zoneWhy().linkCrossesPartition] : []),
      carries,
      ...(there === 'outage' || back === 'outage' ? [t().tcpRetransmits] : []),
      ...(there === 'cut' || back === 'cut' ? [t().senderIsNotTold] : []),
    ],
    facts: directions.map((direction) => directionFact(state, direction)),
  };
}

function directionFact(state: KafkaState, { from, to }: Direction): Fact {
  const link = linkOf(state, from, to);
  const name = t().direction(nodeNamed(from), nodeNamed(to));
  const status = linkStates()[link?.state ?? 'open'];
  const { length } = messagesIn(state.inFlight).filter(
    (message) => message.from === from && message.to === to,
  );
  const delayMs = link?.delayMs ?? null;
  const value =
    delayMs === null
      ? t().status(status, length)
      : t().statusWithDelay(status, milliseconds(delayMs), length);
  return { name, value };
}
