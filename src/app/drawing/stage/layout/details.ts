import { INTERNALS, type Internal } from '#core/internals';
import type { FrameView } from '#core/view';
import { series } from '#i18n/words';
import t from '#texts/details';
import type { Line } from './labels';
import { followersOf, isDown, seconds, type Broker } from './replicas';

/** A broker's internals as short phrases, the most important first. A stale value is amber. */
export function brokerDetails(
  view: FrameView,
  broker: Broker,
  internals: readonly Internal[],
): readonly Line[] {
  const phrases: Line[] = [];
  const add = (text: string, isStale = false): void => {
    phrases.push({ text, tone: isStale ? 'warn' : 'ink2' });
  };
  const shows = (name: Internal): boolean => internals.includes(name);
  const own = broker.internals;
  const isUp = !isDown(broker);

  if (INTERNALS.every(shows)) {
    add(t().logEndOffset(broker.log.endOffset));
    if (isUp) add(t().highWatermark(broker.highWatermark));
  }
  if (own !== null && isUp) {
    const end = view.controller?.metadataOffset ?? 0;
    const follows = broker.believes?.leader ?? null;
    if (shows('metadataLog')) {
      add(t().metadataApplied(own.metadataOffset, end), own.metadataOffset < end);
      if (own.role === 'follower' && follows !== view.partition.leader)
        add(follows === null ? t().knowsNoLeader : t().follows(follows), true);
    }
    // Only a leader acts on its partition epoch.
    if (
      shows('partitionEpoch') &&
      own.partitionEpoch >= 0 &&
      (own.role === 'leader' || shows('metadataLog'))
    ) {
      const isStale = own.partitionEpoch !== view.partition.partitionEpoch;
      add(t().partitionEpoch(own.partitionEpoch), isStale);
      if (own.role === 'leader' && series(own.maximalIsr) !== series(view.partition.isr))
        add(t().maximalIsr(series(own.maximalIsr)), true);
      if (own.proposal !== null) add(t().proposedIsr(series(own.proposal.isr)), true);
    }
    if (shows('brokerEpochs') && own.brokerEpoch >= 0) add(t().brokerEpoch(own.brokerEpoch));
  }
  if (shows('fetchTimers')) for (const text of fetchTimes(view, broker)) add(text);
  if (own !== null && shows('epochCache')) {
    const entries = own.epochs.map(({ epoch, startOffset }) => t().epochStart(epoch, startOffset));
    const newest = entries.length > 3 ? ['…', ...entries.slice(-3)] : entries;
    add(t().epochCache(series(newest) || t().empty));
  }
  if (own !== null && shows('savedState')) {
    add(t().checkpoint(own.checkpointedHighWatermark));
    if (!isUp || own.cleanShutdown) add(own.cleanShutdown ? t().cleanMarker : t().noCleanMarker);
  }
  return phrases;
}

function fetchTimes(view: FrameView, { brokerId, lastFetchMs }: Broker): readonly string[] {
  const { nowMs } = view;
  const waiting = view.brokers.flatMap((leader) =>
    (leader.internals?.parked ?? [])
      .filter(({ follower }) => follower === brokerId)
      .map(({ deadlineMs }) => t().fetchWaits(leader.brokerId, seconds(deadlineMs - nowMs))),
  );
  const follower = followersOf(view).find((each) => each.brokerId === brokerId);
  if (follower === undefined) return waiting;
  const { offset, lagSinceMs } = follower;
  const fetched =
    offset === null || lastFetchMs === null
      ? t().noFetchYet
      : t().lastFetch(seconds(nowMs - lastFetchMs));
  if (!view.capabilities.network) return [fetched];
  const caughtUp =
    lagSinceMs === null ? t().neverCaughtUp : t().caughtUp(seconds(nowMs - lagSinceMs));
  return [...waiting, caughtUp, fetched];
}
