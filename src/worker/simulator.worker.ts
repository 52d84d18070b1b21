/// <reference lib="webworker" />
import { exercises } from '../content/exercises';
import { gradeQuestions } from '../lessons/grading';
import { scenarioLoaders } from '../content/scenario-loaders';
import { NO_STORE, PROTOCOL_VERSION, type FromWorker } from './protocol';
import { receive } from './receive';
import { Simulation } from './simulation';
import { IndexedDbKeyValue } from './storage/indexed-db';
import { MemoryKeyValue } from './storage/memory-key-value';
import { browserTabs, OnlyTab } from './tabs/tabs';

declare const self: DedicatedWorkerGlobalScope;

const send = (message: FromWorker): void => {
  self.postMessage(message);
};

/** An embedded page stores nothing unless it asks to. */
const stores = self.name !== NO_STORE;

const simulation = new Simulation({
  scenarios: scenarioLoaders,
  exercises,
  grade: gradeQuestions,
  openStore: async () => (stores ? await IndexedDbKeyValue.open() : new MemoryKeyValue()),
  tabs: stores ? browserTabs() : new OnlyTab(),
  notify: (notice) => {
    send({ version: PROTOCOL_VERSION, id: null, notice });
  },
  progress: {
    report: (progress) => {
      send({ version: PROTOCOL_VERSION, id: null, notice: { type: 'progress', progress } });
    },
    intervalMs: 100,
  },
  newId: () => crypto.getRandomValues(new Uint32Array(1))[0]?.toString(16).padStart(8, '0') ?? '',
});

self.onmessage = ({ data }: MessageEvent<unknown>) => {
  void receive(simulation, data).then(send);
};
