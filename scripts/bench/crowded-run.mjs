/** Five brokers with 200 records each, and 40 produce requests that are held on their way. */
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
      // The two frames before the last are measured: they have 40 and 41.
      ...Array.from({ length: 42 }, (_, at) => produce([`late${at}`])),
    ],
  };
}
