import type { Crashed, Request, RunChanged } from '#worker/protocol/index';
import { testClient } from '#worker/testing/worlds';
import type { Simulator, SimulatorNotice } from '../simulator';

/**
 * A real simulation without a Web Worker. Each response waits for `before`, and is replaced by whatever `before`
 * throws. `notify` sends the page a notice as if it came from the worker.
 */
export function realSimulator(
  before: (request: Request) => Promise<void> | undefined = () => undefined,
  options: Parameters<typeof testClient>[0] = {},
): {
  readonly simulator: Simulator;
  readonly notify: (notice: Crashed | Omit<RunChanged, 'revision'>) => void;
} {
  let ids = 0;
  let revision = 0;
  const listeners = new Set<(notice: SimulatorNotice) => void>();
  const deliver = (notice: SimulatorNotice): void => {
    for (const listener of listeners) listener(notice);
  };
  const client = testClient({
    exercises: [],
    newId: () => String((ids += 1)),
    ...options,
  });
  client.onNotice(deliver);
  return {
    simulator: {
      async ask(request) {
        const response = await client.ask(request);
        if (response.type === 'opened') revision = response.revision;
        await before(request);
        return response;
      },
      onNotice(listener) {
        listeners.add(listener);
        return () => {
          listeners.delete(listener);
        };
      },
    },
    notify: (notice) => {
      deliver(notice.type === 'crashed' ? notice : { ...notice, revision: (revision += 1) });
    },
  };
}
