/** The command lines that a click types. They are the same in every drill, so that they give nothing away. */
import { BROKERS, ZONES } from '../variant';
import t from '#texts/drills';

export interface ReadyCommand {
  readonly label: string;
  readonly line: string;
}

export const WAIT = 'sleep 60';

/** These only look. */
export function queries(): ReadyCommand[] {
  return [
    { label: t().describeTopics, line: 'kafka-topics.sh --describe' },
    { label: t().brokers, line: 'systemctl status' },
    { label: t().logDirectories, line: 'kafka-log-dirs.sh --describe' },
    { label: t().reassignments, line: 'kafka-reassign-partitions.sh --list' },
    { label: t().topicSettings, line: 'kafka-configs.sh --describe --entity-type topics' },
  ];
}

export function actions(
  topics: readonly string[],
  [file = 'reassignment.json']: readonly string[],
) {
  const election = (type: string): string =>
    `kafka-leader-election.sh --election-type ${type} --all-topic-partitions`;
  const groups: readonly (readonly [string, readonly ReadyCommand[]])[] = [
    [
      t().broker,
      (['start', 'stop', 'restart'] as const).flatMap((verb) =>
        BROKERS.map((id) => ({ label: t()[verb](id), line: `systemctl ${verb} kafka@${id}` })),
      ),
    ],
    [
      t().repairs,
      [
        ...BROKERS.map((id) => ({ label: t().repairDisk(id), line: `repair disk ${id}` })),
        ...BROKERS.flatMap((one) =>
          BROKERS.filter((other) => other > one).map((other) => ({
            label: t().repairLink(one, other),
            line: `repair link ${one} ${other}`,
          })),
        ),
        ...ZONES.map((zone) => ({ label: t().repairZone(zone), line: `repair zone ${zone}` })),
      ],
    ],
    [
      t().kafkaTools,
      [
        { label: t().preferredElection, line: election('preferred') },
        { label: t().uncleanElection, line: election('unclean') },
        ...topics.map((topic) => ({
          label: t().setMinimum(topic),
          line: `kafka-configs.sh --alter --entity-type topics --entity-name ${topic} --add-config min.insync.replicas=`,
        })),
        {
          label: t().setThrottle,
          line: `kafka-reassign-partitions.sh --execute --additional --reassignment-json-file ${file} --throttle `,
        },
      ],
    ],
  ];
  return groups;
}
