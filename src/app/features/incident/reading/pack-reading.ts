import { featuredIn, surveyOf } from '../../../../evidence/cluster/survey';
import type { Reading } from '../../../../evidence/reading';
import { packSurvey } from './packed-survey';
import { packPartitions } from './partition-store';
import type { PackedReading } from './protocol';

/** Everything that the page needs of a reading, in the form in which the worker posts it. */
export async function packReading(reading: Reading): Promise<PackedReading> {
  const { survey, featured } = packedSurveyOf(reading);
  const partitions = await packPartitions(reading.partitions(featured));
  return { evidence: reading.cluster(), survey, partitions };
}

/** The page keeps only a part of a long history, so the story is found here. Its objects are garbage on return. */
function packedSurveyOf(reading: Reading) {
  const survey = surveyOf(reading.wholePartitions(), reading.cluster().brokerEvents);
  return { survey: packSurvey(survey), featured: featuredIn(survey) };
}
