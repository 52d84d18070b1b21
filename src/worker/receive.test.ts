import { describe, expect, test } from 'vitest';
import { SimulatorClient, type WorkerPort } from '../app/run/worker-client';
import { PROTOCOL_VERSION, type Envelope, type FromWorker, type Notice } from './protocol';
import { receive } from './receive';
import { scenarioRunId } from './storage/run';
import { lesson } from './testing/lesson';
import { testSimulation } from './testing/worlds';

describe('what arrives at the worker', () => {
  test('a request is answered under its id', async () => {
    const message = { version: PROTOCOL_VERSION, id: 7, request: { type: 'openLast' } };
    expect(await receive(testSimulation(), message)).toMatchObject({
      version: PROTOCOL_VERSION,
      id: 7,
      response: { type: 'opened' },
    });
  });

  test.each([
    [
      { version: PROTOCOL_VERSION - 1, id: 3, request: { type: 'openLast' } },
      3,
      'version',
      'version',
    ],
    [{ version: PROTOCOL_VERSION, id: 4, request: { type: 'fly' } }, 4, 'input', 'request.type'],
    [
      { version: PROTOCOL_VERSION, id: 5, request: { type: 'toString' } },
      5,
      'input',
      'request.type',
    ],
    [{ version: PROTOCOL_VERSION, id: 6 }, 6, 'input', 'request.type'],
    [{ version: PROTOCOL_VERSION, request: { type: 'openLast' } }, -1, 'input', 'id'],
    ['hello', -1, 'input', 'id'],
    [null, -1, 'input', 'id'],
  ])('%j is answered clearly', async (message, id, kind, field) => {
    const answer = await receive(testSimulation(), message);
    expect(answer).toMatchObject({ id, response: { type: 'failed', failure: { kind, field } } });
  });

  test('after an unknown message the worker goes on', async () => {
    const worker = testSimulation();
    await receive(worker, { version: PROTOCOL_VERSION, id: 1, request: { type: 'fly' } });
    const answer = await receive(worker, {
      version: PROTOCOL_VERSION,
      id: 2,
      request: { type: 'openLast' },
    });
    expect(answer).toMatchObject({ response: { type: 'opened' } });
  });

  test('a mistake of ours is reported with the run as a file, and the worker goes on', async () => {
    const notices: Notice[] = [];
    const worker = testSimulation({ notify: (notice) => notices.push(notice) });
    await worker.handle({ type: 'openLast' });
    const runId = scenarioRunId(lesson);
    const broken = { type: 'explain', runId, frame: 0, selection: null } as never;
    const response = await worker.handle(broken);
    expect(response).toMatchObject({ type: 'failed', failure: { kind: 'bug' } });
    expect(notices).toMatchObject([{ type: 'crashed', runId, failure: { kind: 'bug' } }]);
    expect(notices[0]).toHaveProperty('text', expect.stringContaining('isrscope-run/1'));
    expect(await worker.handle({ type: 'openLast' })).toMatchObject({ type: 'opened' });
  });
});

describe('the client', () => {
  function connected(): { client: SimulatorClient; port: WorkerPort; sent: Envelope[] } {
    const sent: Envelope[] = [];
    const port: WorkerPort = {
      postMessage: (message) => sent.push(message),
      onmessage: null,
      onmessageerror: null,
      onerror: null,
    };
    return { client: new SimulatorClient(port), port, sent };
  }
  const deliver = (port: WorkerPort, message: FromWorker): void => {
    port.onmessage?.({ data: message } as MessageEvent<FromWorker>);
  };

  test('matches responses by id, in whatever order they come', async () => {
    const { client, port, sent } = connected();
    const first = client.ask({ type: 'openLast' });
    const second = client.ask({ type: 'exportRun', runId: 'run-1' });
    expect(sent.map(({ id, version }) => [id, version])).toEqual([
      [1, PROTOCOL_VERSION],
      [2, PROTOCOL_VERSION],
    ]);
    deliver(port, {
      version: PROTOCOL_VERSION,
      id: 2,
      response: { type: 'file', name: 'n', text: 't' },
    });
    const failure = { kind: 'bug', field: null, reason: 'r', advice: 'a' } as const;
    deliver(port, { version: PROTOCOL_VERSION, id: 1, response: { type: 'failed', failure } });
    expect(await second).toMatchObject({ name: 'n' });
    expect(await first).toEqual({ type: 'failed', failure });
  });

  test('passes notices on', () => {
    const { client, port } = connected();
    const heard: Notice[] = [];
    client.onNotice((notice) => heard.push(notice));
    const failure = { kind: 'bug', field: null, reason: 'r', advice: 'a' } as const;
    deliver(port, {
      version: PROTOCOL_VERSION,
      id: null,
      notice: { type: 'crashed', runId: null, failure, text: null },
    });
    expect(heard).toMatchObject([{ type: 'crashed' }]);
  });

  test('answers everything with failed when the worker broke', async () => {
    const { client, port } = connected();
    const heard: Notice[] = [];
    client.onNotice((notice) => heard.push(notice));
    const waiting = client.ask({ type: 'openLast' });
    port.onerror?.({ message: 'no such file', preventDefault: () => undefined } as ErrorEvent);
    expect(await waiting).toMatchObject({ type: 'failed', failure: { reason: 'no such file' } });
    expect(await client.ask({ type: 'catalogue' })).toMatchObject({ type: 'failed' });
    expect(heard).toMatchObject([{ type: 'crashed', text: null }]);
  });
});
