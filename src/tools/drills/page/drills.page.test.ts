import { describe, expect, test, vi } from 'vitest';
import { textsOf } from '#content/questions/method';
import { codeOf, isOwnVariant, readSubmission } from '../homework/homework-format';
import { earlierCode } from '../worker/testing/submissions';
import {
  act,
  all,
  button,
  byRole,
  cancelDialog,
  click,
  dialog,
  emptyProfile,
  expectAbsent,
  expectAlert,
  expectText,
  field,
  fill,
  find,
  link,
  open,
  press,
  reload,
  savedFile,
  textOf,
  upload,
  valueOf,
} from '#app/testing/user';

async function enter(line: string): Promise<void> {
  await fill(field('Command'), line);
  await click(button('Run'));
}

/** Collects the solutions that were shown before their transaction had committed. */
function watchEarlyVerdicts(): readonly string[] {
  const early: string[] = [];
  const put = Reflect.get(IDBObjectStore.prototype, 'put');
  const solved = new Set<unknown>();
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
    text: string,
    key,
  ) {
    const isSolution =
      key === 'isrscope.challenges/1' || /"solution":\{|"isSolved":true/.test(text);
    if (isSolution && !solved.has(key))
      this.transaction.addEventListener('complete', () => {
        solved.add(key);
        if (
          [...all('drill-verdict'), ...all('conclusion')].some((part) =>
            textOf(part).includes('Solved'),
          )
        )
          early.push(text);
      });
    return put.call(this, text, key);
  });
  return early;
}

const hashIn = async (label: string) => new URL(await valueOf(field(label))).hash;

test('a drill hides the truth, survives a reload, and judges the answer and the actions', async () => {
  await open('#/drills/under-replicated-at-night/3');
  await click(button('Brokers'));
  const [, broker = ''] = /kafka@(\d) zone \w failed/.exec(textOf(await byRole('log'))) ?? [];
  await enter(`repair disk ${broker}`);
  await click(button('Hint'));
  await expectText('hints', textsOf('silent').advice);
  await click(button('Next hint'));
  await expectText('hints', textsOf('restarted').advice);
  await expectText('hints', `roker ${broker}`);
  await click(button('A broker is paused'));
  expect(await button('Show what happened')).toBeDisabled();
  await click(button(new RegExp(`^Broker ${broker}`)));
  await fill(field('+ Add a metric'), 'MaxLag');
  await expectAbsent('replay');

  await reload();
  await expectText('chart', 'MaxLag');
  await expectText(byRole('log'), `$ repair disk ${broker}`);
  await click(button('Show what happened'));
  await expectText('drill-verdict', /Not solved.*diagnosis is wrong.*still unhealthy/);
  await expectText('drill-verdict', `A broker has crashed: broker ${broker}`);
  await expectText('drill-verdict', 'this counts as an attempt');
  await expectText('drill-verdict', `no metrics came from broker ${broker}`);
  await expectText('drills', 'Attempts: 2. Hints: 2.');
  await expectText('replay', `Broker ${broker}`);

  await click(button('Try again'));
  await enter(`systemctl start kafka@${broker}`);
  await click(button('A broker has crashed'));
  await click(button(new RegExp(`^Broker ${broker}`)));
  await click(button('Show what happened'));
  await expectText('drill-verdict', '✓ Solved');
  await open('#/drills/no-such-drill');
  await expectAlert('There is no drill “no-such-drill”');
  await expectText(link(/^Drill 1 /), 'Solved');
});

test('homework goes from a teacher to a student and back', async () => {
  const shownEarly = watchEarlyVerdicts();
  await open('#/homework');
  await expectText(byRole('note'), 'open only on this computer');
  await click(byRole('checkbox', /Paged again/));
  await reload();
  await click(byRole('checkbox', /How a record gets committed/));
  const before = await hashIn('The link for your class');
  await click(byRole('checkbox', /Leader failover/));
  await expect.poll(() => hashIn('The link for your class')).not.toBe(before);
  const homework = await hashIn('The link for your class');
  await open(homework);
  await fill(field(/^Your name/), '=Ana');
  await click(button('Begin'));

  await click(link('Paged again'));
  await click(button('Nothing is wrong'));
  await click(button('Show what happened'));
  await find('drill-verdict');
  await click(button('Try again'));
  await click(button('Hint'));
  await click(link('Back to the homework'));

  await click(button('How a record gets committed'));
  await find('homework-banner');
  await click(button(/^Show a hint/, 'caption'));
  await act('broker-2', /^Pause/);
  await click(link('Back to the homework'));
  const attempt = (await link(/Back to How a record gets committed/)).getAttribute('href') ?? '';
  await click(button('Leader failover'));
  await find('homework-banner');
  const tasks = [
    { kind: 'challenge', id: 'how-a-record-is-committed', contentVersion: 3 },
  ] as const;
  await open(`#/homework/${await codeOf({ title: 'Other', tasks })}`);
  await fill(field(/^Your name/), 'Ana');
  await click(button('Begin'));
  await open(attempt);
  await find('conclusion');
  await act('producer', /acks=all$/);
  await click(button(/^Run the clock/));
  await act('broker-2', /^Resume/);
  await click(button(/^Run the clock/));

  await press('End');
  await expectText('homework-banner', 'Solved.');
  await expectText('conclusion', 'Solved');
  expect(shownEarly).toEqual([]);
  await open(homework);
  const handedIn = await hashIn('The link to hand in');

  await open(handedIn);
  await expectText('submission', /=Ana.*✓ Solved.*Nothing is wrong.*✓ Solved.*Hints: 1.*[Pp]ause/);
  await open(`${handedIn}/2`);
  await expectText('replay', 'Broker 2');
  expect(all('drill-verdict')).toEqual([]);

  await open('#/grade');
  const url = `https://example.org/${handedIn}`;
  await fill(field('Your students’ links'), `${url.slice(0, -20)}\n\n${url}`);
  await click(button('Grade'));
  expect((await savedFile(button('Download the CSV by task'))).trim().split('\n')).toEqual([
    'name,task,solved,attempts,hints,points',
    ',,damaged,,,0',
    "'=Ana,paged-again,yes,1,0,1",
    "'=Ana,how-a-record-is-committed,yes,1,1,1",
    "'=Ana,leader-failover,no,0,0,0",
  ]);
});

test('homework warns of Safari’s seven days, and hands in the same work after a move', async () => {
  const tasks = [
    { kind: 'drill', id: 'paged-again', contentVersion: 3 },
    { kind: 'challenge', id: 'how-a-record-is-committed', contentVersion: 3 },
  ] as const;
  const hash = `#/homework/${await codeOf({ title: '', tasks })}`;
  await open(hash);
  await fill(field(/^Your name/), 'Zoë 李');
  await click(button('Begin'));
  await expectText('all-work', 'seven days');
  await click(link('Paged again'));
  await click(button('Nothing is wrong'));
  await click(button('Show what happened'));
  await find('drill-verdict');
  await click(link('Back to the homework'));
  await click(button('How a record gets committed'));
  await find('homework-banner');
  await act('broker-2', /^Pause/);
  await click(link('Back to the homework'));
  const handedIn = await hashIn('The link to hand in');
  const text = await savedFile(button('Save all my work'));

  await emptyProfile();
  await open(hash);
  await upload(field('Open saved work'), 'work.json', text);
  await expectText(dialog(), /1 run.*Homework in 1 drill.*Homework in 1 challenge/);
  await cancelDialog();
  expect(await hashIn('The link to hand in')).toBe(handedIn);
});

test('a title or a name cannot reverse the text after it', async () => {
  const tasks = [{ kind: 'drill', id: 'paged-again', contentVersion: 3 }] as const;
  const title = 'Week\u202e 1';
  await open(`#/homework/${await codeOf({ title, tasks })}`);
  expect(document.title).toBe('Week 1 · isrscope');
  await fill(field(/^Your name/), '\u2069\u202eEve');
  await click(button('Begin'));
  await open(await hashIn('The link to hand in'));
  expect((await byRole('heading', /Eve/)).textContent).toBe(
    '\u2068Week\u202e 1\u2069 · \u2068\u202eEve\u2069',
  );
  expect(document.title).toBe('Week 1 · Eve · isrscope');
});

test('work that the browser does not save is still handed in, with a warning', async () => {
  const tasks = [{ kind: 'drill', id: 'paged-again', contentVersion: 3 }] as const;
  await open(`#/homework/${await codeOf({ title: '', tasks })}`);
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await fill(field(/^Your name/), 'Bo');
  await click(button('Begin'));
  await expectAlert('not saving your work');
  await click(link('Paged again'));
  await click(button('Hint'));
  await click(link('Back to the homework'));
  const [, , code = ''] = (await hashIn('The link to hand in')).split('/');
  expect(await readSubmission(code)).toMatchObject({ name: 'Bo', work: [{ hints: 1 }] });
});

test.each([1, 2] as const)('a retry in homework of version %i', async (contentVersion) => {
  const tasks = [{ kind: 'drill', id: 'under-replicated-at-night' }] as const;
  const hash = `#/homework/${await earlierCode(`isrscope-homework/${contentVersion}`, { title: '', tasks })}`;
  async function diagnose({ repairs }: { repairs: boolean }): Promise<string> {
    await click(button('Brokers'));
    const [, broker = ''] = /kafka@(\d) zone \w failed/.exec(textOf(await byRole('log'))) ?? [];
    if (repairs) await enter(`systemctl start kafka@${broker}`);
    await click(button('A broker has crashed'));
    await click(button(new RegExp(`^Broker ${broker}`)));
    await click(button('Show what happened'));
    return broker;
  }
  await open(`${hash}/1`);
  await fill(field(/^Your name/), 'Bo');
  await click(button('Begin'));
  const revealed = await diagnose({ repairs: false });
  await expectText('drill-verdict', /Not solved.*diagnosis is right.*still unhealthy/);
  await click(button('Try again'));
  await open(hash);
  await expectText('homework', 'the diagnosis is right');

  await open(`${hash}/1`);
  await reload();
  expect((await diagnose({ repairs: true })) === revealed).toBe(contentVersion === 1);
  await expectText('drill-verdict', '✓ Solved');
  await click(button('Try again'));
  await open(hash);
  const submission = await readSubmission(
    (await hashIn('The link to hand in')).split('/')[2] ?? '',
  );
  expect(submission).toMatchObject({
    work: [{ contentVersion, attempts: 2 }],
  });
  const [work] = submission.work;
  expect(work?.kind === 'drill' && isOwnVariant(submission, work)).toBe(true);
  await expectText('homework', '✓ Solved');
});

describe('with two names', () => {
  const tasks = [
    { kind: 'challenge', id: 'how-a-record-is-committed', contentVersion: 3 },
    { kind: 'drill', id: 'paged-again', contentVersion: 3 },
  ] as const;
  const homework = async () => `#/homework/${await codeOf({ title: '', tasks })}`;
  const handedIn = async () =>
    readSubmission((await hashIn('link to hand in')).split('/')[2] ?? '');

  async function beginChallenge(name: string): Promise<void> {
    await open(await homework());
    await fill(field(/^Your name/), name);
    await click(button('Begin'));
    await click(button('How a record gets committed'));
    await find('homework-banner');
    await act('broker-2', /^Pause/);
    await act('producer', /acks=all$/);
    await click(button(/^Run the clock/));
  }

  async function finishChallenge(): Promise<void> {
    await act('broker-2', /^Resume/);
    await click(button(/^Run the clock/));
    await press('End');
  }

  async function rename(name: string, how: string): Promise<void> {
    await open(await homework());
    await click(button(how));
    await fill(field(/^Your name/), name);
    await click(button(/^(Begin|Save the name)$/));
  }

  test.each([true, false])('an attempt stays with its maker (solved: %s)', async (isSolved) => {
    await beginChallenge('Ana');
    if (isSolved) await finishChallenge();
    await rename('Bo', 'Change the name');
    await click(link(/Back to How a record gets committed/));
    await find('homework-banner');
    if (!isSolved) await finishChallenge();
    const attempt = location.hash;
    await click(link('Back to the homework'));
    expect((await handedIn()).work[0]).toMatchObject({ attempts: 0, moves: [] });

    await open(attempt);
    await expectText('homework-banner', 'does not count');
    await rename('ana', 'Change the name');
    await open(attempt);
    await expectText('homework-banner', 'Solved.');
  });

  test('an attempt does not count for another student’s homework', async () => {
    const other = `#/homework/${await codeOf({ title: 'B', tasks })}`;
    await open(other);
    await fill(field(/^Your name/), 'Bo');
    await click(button('Begin'));
    await beginChallenge('Ana');
    await open(other);
    expect((await handedIn()).work[0]).toMatchObject({ attempts: 0 });
  });

  test('a corrected name keeps the work and its variants', async () => {
    await beginChallenge('Ada Byrno');
    await finishChallenge();
    await click(link('Back to the homework'));
    await click(link('Paged again'));
    await click(button('Nothing is wrong'));
    await click(button('Show what happened'));
    await find('drill-verdict');

    await rename('Bo', 'Correct a typo');
    await expectAlert('differs too much');
    await click(button('Cancel'));
    await rename('Ada Byron', 'Correct a typo');
    await rename('Bo', 'Change the name');
    await expectText('homework', /Working as Bo.*Not started.*Not started/);
    await rename('Ada Byron', 'Change the name');
    await reload();
    expect(await handedIn()).toMatchObject({ name: 'Ada Byron', correctedFrom: 'Ada Byrno' });
    await open(await hashIn('link to hand in'));
    await expectText('submission', /Ada Byron.*“Ada Byrno”.*✓ Solved.*✓ Solved/);
  });
});
