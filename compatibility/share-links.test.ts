import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseRoute, requestOf } from '../src/app/ui/routes/route';
import { defined } from '../src/core/testing/defined';
import { openTab } from '../src/worker/testing/worlds';

test.each([
  ['kafka-run', { frame: 30, run: { modelId: 'kafka', isOwn: true } }],
  ['minikafka-run', { frame: 5, run: { modelId: 'minikafka', isOwn: true } }],
  ['lesson', { frame: 2, run: { title: 'One write', isOwn: false } }],
])(
  'the link of the %s opens at its frame, with the result that it was made with',
  async (name, expected) => {
    const link = readFileSync(new URL(`share-links/${name}.link.txt`, import.meta.url), 'utf8');
    const opened = await openTab().ask(defined(requestOf(parseRoute(new URL(link).hash))));
    expect(opened).toMatchObject(expected);
    expect(opened).not.toHaveProperty('warning');
  },
);
