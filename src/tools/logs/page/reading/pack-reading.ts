import type { LayoutPartition } from '../../cluster/layout';
import { featuredIn, SurveyBuilder } from '../../cluster/survey';
import type { Reading } from '../../reading';
import { ListPacker } from './deltas';
import { packedSurveyOf } from './packed-survey';
import { PartitionPacker } from './partition-store';
import type { PackedReading } from './protocol';

/** Everything that the page needs of a reading, in the form in which the worker posts it. */
export async function packReading(reading: Reading): Promise<PackedReading> {
  const layout = new ListPacker<LayoutPartition>();
  const builder = new SurveyBuilder(layout, reading.cluster());
  const packer = new PartitionPacker();
  let isAnyPartial = false;
  // The page keeps only a part of a long history, so the story is found here.
  for (const { whole, share } of reading.histories()) {
    builder.add(whole);
    packer.add(share);
    isAnyPartial ||= share !== whole;
    if (packer.isBatchFull) await packer.endBatch();
  }
  const survey = packedSurveyOf(builder, layout);
  const featured = isAnyPartial ? reading.named(featuredIn(survey)) : [];
  for (const [index, whole] of featured) {
    packer.add(whole, index);
    if (packer.isBatchFull) await packer.endBatch();
  }
  return { evidence: reading.cluster(), survey, partitions: await packer.finish() };
}
