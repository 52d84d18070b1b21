import { featuredIn } from '../../../../evidence/cluster/survey';
import type { Reading } from '../../../../evidence/reading';
import { packedSurveyOf } from './packed-survey';
import { packPartitions } from './partition-store';
import type { PackedReading } from './protocol';

/** Everything that the page needs of a reading, in the form in which the worker posts it. */
export async function packReading(reading: Reading): Promise<PackedReading> {
  // The page keeps only a part of a long history, so the story is found here.
  const survey = packedSurveyOf(reading);
  const partitions = await packPartitions(reading.partitions(featuredIn(survey)));
  return { evidence: reading.cluster(), survey, partitions };
}
