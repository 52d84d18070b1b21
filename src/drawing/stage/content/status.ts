/** The two or three words under a broker's name. */
import { sort } from 'd3';
import type { Highlight } from '#sim/core/subject';
import { lagsOf } from '#sim/core/timeouts';
import { zoneOfBroker } from '#sim/core/zone-view';
import type { Status } from '#sim/engine/rule/status';
import { statusText } from '#sim/engine/rule/words';
import { shortZoneName } from '#base/i18n/zone-name';
import t from '#texts/stage';
import type { FrameData } from '#analysis/reports/index';
import { isIntroduced } from './attention';
import type { Head, Tone, Words } from './content';
import { faultsOf, followerOn, isCutOff } from './faults';
import { isUnusable, pendingChanges, type Broker } from './replicas';

const PLAIN: readonly Status['kind'][] = [
  'leader',
  'follower',
  'leads',
  'noReplica',
  'stopped',
  'starting',
];
const BAD: readonly Status['kind'][] = [
  'crashed',
  'halted',
  'diskOffline',
  'diskFailed',
  'diskFull',
  'truncates',
  'notFetching',
];
/** A lag takes the place of these, because it grows between two frames too. */
const LESSER: readonly Status['kind'][] = ['follower', 'behind', 'lags', 'idle'];
/** What a lesson must have introduced before a status can name it. */
const NEEDS: Partial<Record<Status['kind'], Highlight>> = {
  outsideIsr: 'isr',
  fenced: 'heartbeats',
  lags: 'lag',
  idle: 'lag',
  diverged: 'truncation',
};

export function headOf(frame: FrameData, broker: Broker): Omit<Head, 'description' | 'outline'> {
  const { view, cluster } = frame;
  const { brokerId, state } = broker;
  const zone = zoneOfBroker(view, brokerId);
  const zones = view.zones?.map(({ name }) => name) ?? [];
  const lag =
    cluster === undefined && isIntroduced(frame, 'lag') && view.partition.isr.includes(brokerId)
      ? lagsOf(view).find((each) => each.brokerId === brokerId)
      : undefined;
  const share = lag === undefined ? null : Math.min(1, lag.elapsedMs / Math.max(1, lag.limitMs));
  const given = frame.statuses.find((each) => each.broker === brokerId) ?? { kind: 'follower' };
  const needed = NEEDS[given.kind];
  const known: Status = needed && !isIntroduced(frame, needed) ? { kind: 'follower' } : given;
  const status: Status =
    lag !== undefined && LESSER.includes(known.kind)
      ? { kind: view.capabilities.network ? 'lags' : 'idle', ms: lag.elapsedMs }
      : known;
  const tone: Tone = PLAIN.includes(status.kind)
    ? 'plain'
    : BAD.includes(status.kind) || ('ms' in status && share === 1)
      ? 'bad'
      : 'warn';
  const isMinor = ['leader', 'follower', 'behind', 'outsideIsr', 'leads'].includes(status.kind);
  return {
    broker: brokerId,
    status: (isMinor ? changeOf(frame, broker) : null) ?? { text: statusText(status), tone },
    state: isUnusable(broker) && cluster === undefined ? 'down' : STATES[state],
    zone: zone === undefined ? null : shortZoneName(zone.name, zones),
    lag: share,
    selection: { kind: 'broker', broker: brokerId },
  };
}

const STATES = { running: 'running', paused: 'paused', crashed: 'down', stopped: 'down' } as const;

/** What is happening to a broker that has no graver status. */
function changeOf({ view, cluster }: FrameData, { brokerId }: Broker): Words | null {
  if (isCutOff(view, brokerId)) return { text: t().cutOff, tone: 'bad' };
  if (cluster !== undefined) return null;
  const { adding = [], removing = [] } = view.partition;
  const { change } = pendingChanges(view).find((each) => each.brokerId === brokerId) ?? {};
  if (change === 'adding') return { text: t().joining, tone: 'ok' };
  if (change === 'removing') return { text: t().leaving, tone: 'warn' };
  if (adding.includes(brokerId)) return { text: t().newReplica, tone: 'warn' };
  if (removing.includes(brokerId)) return { text: t().toBeRemoved, tone: 'warn' };
  const [fault] = sort(
    faultsOf(view).filter((each) => (followerOn(view, each) ?? each.owner) === brokerId),
    (each) => each.state !== 'cut',
    (each) => followerOn(view, each) === undefined,
  );
  if (fault === undefined) return null;
  const { state, from, to } = fault;
  const peer = from === brokerId ? to : from;
  if (state !== 'cut')
    return { text: state === 'held' ? t().heldLink : t().slowLink, tone: 'warn' };
  if (typeof peer === 'number') return { text: t().noLinkTo(peer), tone: 'bad' };
  if (peer === 'client') return { text: t().noClients, tone: 'bad' };
  return { text: fault.oneWay && to === brokerId ? t().noMetadata : t().noHeartbeats, tone: 'bad' };
}
