/** Builds a run file with five brokers, 200 records in each log, and 40 produce requests held in flight. */
export function crowdedRun({ format, modelId, config }) {
  const brokers = [1, 2, 3, 4, 5];
  const produce = (values) => ({ type: 'produce', acks: '1', values });
  const values = (batch) => Array.from({ length: 20 }, (_, at) => `r${batch * 20 + at}`);
  return {
    format,
    title: 'Crowded',
    modelId,
    scenarioId: null,
    config: {
      ...config,
      brokers,
      kafka: { ...config.kafka, replicas: brokers, metadataMs: [5, 9, 14, 20, 27] },
    },
    commands: [
      ...Array.from({ length: 10 }, (_, batch) => produce(values(batch))),
      { type: 'advanceClock', ms: 2_000 },
      { type: 'setLink', from: 'client', to: 1, state: 'held' },
      // The benchmark steps between the two frames before the last, which have 40 and 41 requests.
      ...Array.from({ length: 42 }, (_, at) => produce([`late${at}`])),
    ],
  };
}
