import type { Layout, LayoutPartition } from '../../../../evidence/cluster/layout';
import { surveyInto, type Survey } from '../../../../evidence/cluster/survey';
import type { PartitionId } from '../../../../evidence/explain/partition';
import type { Reading } from '../../../../evidence/reading';
import { ListPacker, packList, unpackList, type PackedList } from './deltas';

/** The layout's lists that can name every partition. */
const ID_LISTS = [
  'disputed',
  'contested',
  'troubled',
  'impossible',
  'notDescribed',
  'presumedOffline',
  'outdated',
] as const;
type IdList = (typeof ID_LISTS)[number];

/** Posting 200,000 objects as they are takes over 100 MB, at the moment when the worker is at its largest. */
export interface PackedSurvey {
  readonly history: Survey['history'];
  readonly rest: Omit<Layout, 'partitions' | IdList>;
  readonly partitions: PackedList<LayoutPartition>;
  readonly lists: Readonly<Record<IdList, PackedList<PartitionId>>>;
}

export function packedSurveyOf(reading: Reading): PackedSurvey {
  const packer = new ListPacker<LayoutPartition>();
  const { layout, history } = surveyInto(
    packer,
    reading.wholePartitions(),
    reading.cluster().brokerEvents,
  );
  const { oldestOutput, lateOutages, rivalRows, reassignments } = layout;
  return {
    history,
    rest: { oldestOutput, lateOutages, rivalRows, reassignments },
    partitions: packer.finish(),
    lists: byList((name) =>
      packList(layout[name].map(({ topic, partition }) => ({ topic, partition }))),
    ),
  };
}

export function unpackSurvey({ history, rest, partitions, lists }: PackedSurvey): Survey {
  const ids = byList((name) => unpackList(lists[name]));
  return { history, layout: { ...rest, ...ids, partitions: unpackList(partitions) } };
}

function byList<Value>(valueOf: (name: IdList) => Value): Record<IdList, Value> {
  return Object.fromEntries(ID_LISTS.map((name) => [name, valueOf(name)])) as Record<IdList, Value>;
}
