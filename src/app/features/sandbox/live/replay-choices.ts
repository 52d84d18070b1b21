import t from '#texts/live-sandbox';
import { shownTopic, type ShownFrame } from './current-config';
import { ACKS } from './settings';

interface ReplayChoice {
  readonly label: string;
  readonly changes: Readonly<Record<string, string>>;
}

/** The other values of the settings that decide whether a write survives. */
export function replayChoices(frame: ShownFrame): readonly ReplayChoice[] {
  const { view } = frame;
  const {
    minInsyncReplicas,
    replicationFactor,
    uncleanLeaderElection: isUnclean,
  } = shownTopic(frame);
  const acks = view.clients?.producers[0]?.settings['acks'];
  const unclean = {
    label: isUnclean ? t().uncleanOff : t().uncleanOn,
    changes: { 'kafka.uncleanLeaderElection': String(!isUnclean) },
  };
  return [
    ...ACKS.filter((value) => acks !== undefined && value !== acks).map((value) => ({
      label: `acks=${value}`,
      changes: { 'producer.acks': value },
    })),
    ...Array.from({ length: replicationFactor }, (_, index) => index + 1)
      .filter((value) => value !== minInsyncReplicas)
      .map((value) => ({
        label: `min.insync.replicas=${value}`,
        changes: { minInsyncReplicas: String(value) },
      })),
    ...(view.controller === null ? [] : [unclean]),
  ];
}
