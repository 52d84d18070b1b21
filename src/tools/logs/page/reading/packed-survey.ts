import { byIdList, type IdList, type Layout, type LayoutPartition } from '../../cluster/layout';
import type { Survey, SurveyBuilder } from '../../cluster/survey';
import type { PartitionId } from '../../explain/partition';
import { packList, unpackList, type ListPacker, type PackedList } from './deltas';

/** Posting 200,000 objects as they are takes over 100 MB, at the moment when the worker is at its largest. */
export interface PackedSurvey {
  readonly history: Survey['history'];
  readonly rest: Omit<Layout, 'partitions' | IdList>;
  readonly partitions: PackedList<LayoutPartition>;
  readonly lists: Readonly<Record<IdList, PackedList<PartitionId>>>;
}

/** `packer` is the sink of `builder`. */
export function packedSurveyOf(
  builder: SurveyBuilder,
  packer: ListPacker<LayoutPartition>,
): PackedSurvey {
  const { layout, history } = builder.finish();
  const { oldestOutput, lateOutages, rivalRows, reassignments, unnamedTopics, isFromRecentKafka } =
    layout;
  return {
    history,
    rest: { oldestOutput, lateOutages, rivalRows, reassignments, unnamedTopics, isFromRecentKafka },
    partitions: packer.finish(),
    lists: byIdList((name) => packList(layout[name])),
  };
}

export function unpackSurvey({ history, rest, partitions, lists }: PackedSurvey): Survey {
  const ids = byIdList((name) => unpackList(lists[name]));
  return { history, layout: { ...rest, ...ids, partitions: unpackList(partitions) } };
}
