import { describe, expect, test } from 'vitest';
import { formatContentRoute } from './content-route';
import { formatRoute, parseRoute, readRoute, splitDisplay, withDisplay } from './route';

describe('link', () => {
  test('an empty address names nothing', () => {
    expect(parseRoute('')).toEqual({ kind: 'none' });
    expect(parseRoute('#/')).toEqual({ kind: 'none' });
  });

  test('model, scenario and frame come back as they were written', () => {
    const place = {
      modelId: 'minikafka',
      scenarioId: 'shrink-recover-fence',
      runId: 'x',
      kind: 'scenario' as const,
      invitations: [],
      symptomAt: null,
      minutes: null,
      frame: 5,
    };
    expect(formatRoute(place, place.frame)).toBe('#/minikafka/shrink-recover-fence/5');
    expect(parseRoute(formatRoute(place, place.frame))).toEqual({
      kind: 'scenario',
      modelId: 'minikafka',
      scenarioId: 'shrink-recover-fence',
      at: 5,
    });
  });

  test('the place may be a step or be left out', () => {
    expect(parseRoute('#/minikafka/a-b/refuse')).toMatchObject({ kind: 'scenario', at: 'refuse' });
    expect(parseRoute('#/minikafka/a-b')).toMatchObject({ kind: 'scenario', at: null });
  });

  test('a run of one’s own is named by its id', () => {
    const place = {
      modelId: 'minikafka',
      scenarioId: 's',
      runId: 'run-1@x',
      kind: 'branch' as const,
      frame: 0,
    };
    expect(parseRoute(formatRoute(place, place.frame))).toEqual({
      kind: 'run',
      runId: 'run-1@x',
      frame: 0,
    });
    expect(parseRoute('#/run/run-1')).toEqual({ kind: 'run', runId: 'run-1', frame: null });
  });

  test('the view comes after the place, and the stage is not named', () => {
    const place = '#/kafka/x/5';
    for (const [view, partition, query] of [
      ['stage', null, ''],
      ['space-time', null, '?view=space-time'],
      ['stage', 'my.orders-11', '?partition=my.orders-11'],
      ['space-time', 'a-1-2', '?view=space-time&partition=a-1-2'],
    ] as const) {
      expect(withDisplay(place, { view, partition })).toBe(place + query);
      expect(splitDisplay(place + query)).toEqual({ place, view, partition });
    }
  });

  test.each([
    '#/kafka/x/5?partition=orders-2).',
    '#/kafka/x/5%3Fpartition%3Dorders-2',
    '#/kafka/x/5?view=space-time&amp;partition=orders-2&utm_source=chat',
    '#/kafka/x/5?partition=orders-2，请看',
  ])('the open partition survives what mail and chat do to %s', (hash) => {
    expect(readRoute(hash)).toMatchObject({ route: { at: 5 }, partition: 'orders-2' });
  });

  test('a wrong address says which part is wrong', () => {
    expect(parseRoute('#/run/x/later')).toMatchObject({ kind: 'wrong', field: 'frame' });
    expect(parseRoute('#/minikafka/%00')).toMatchObject({ kind: 'wrong', field: 'scenario' });
    expect(parseRoute('#/minikafka/x/1/2')).toMatchObject({ kind: 'wrong', field: 'address' });
    expect(parseRoute('#/%E0%A4%A')).toMatchObject({ kind: 'wrong', field: 'address' });
    expect(parseRoute('#/a b/x')).toMatchObject({ kind: 'wrong', field: 'model' });
  });

  test('a page to read is named with a part of it, and a comparison with its instant', () => {
    const place = { page: 'kips', id: 'lost-record', at: 35 } as const;
    expect(formatContentRoute(place)).toBe('#/kips/lost-record/35');
    expect(parseRoute('#/kips/lost-record/35')).toEqual({ kind: 'learn', place });
    expect(parseRoute('#/questions')).toEqual({
      kind: 'learn',
      place: { page: 'questions', id: null, at: null },
    });
    expect(formatContentRoute({ page: 'fidelity', id: 'left-out', at: null })).toBe(
      '#/fidelity/left-out',
    );
  });
});

test.each(['data loss', 'a/b?c&d=%#', '数据丢失', '?view=space-time'])(
  'the search “%s” survives the URL',
  (query) => {
    const place = { page: 'library', id: null, at: null, query } as const;
    expect(parseRoute(splitDisplay(formatContentRoute(place)).place)).toEqual({
      kind: 'learn',
      place,
    });
  },
);

test.each([
  ['#/check?replicas=2&zones=1.', { place: { query: 'replicas=2&zones=1' } }],
  ['#/kips/lost-record/35).', { place: { id: 'lost-record', at: 35 } }],
  ['#/run/x/5.', { kind: 'run', frame: 5 }],
  ['#/run/x/later.', { kind: 'wrong', reason: '“later.” is not a frame number' }],
  ['#/kips/lost-record/3x', { invalidPosition: '3x' }],
  ['#/.', { kind: 'none' }],
  ['', { kind: 'none' }],
])('%j is read as %j', (hash, route) => {
  expect(readRoute(hash).route).toMatchObject(route);
});
