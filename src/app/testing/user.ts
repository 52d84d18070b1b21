// What a person does on the page and reads from it. Every action waits for its element, and then until the page is idle.
import { fireEvent, screen, within, type ByRoleMatcher } from '@testing-library/dom';
import { userEvent } from '@testing-library/user-event';
import { expect, vi } from 'vitest';
import { WAIT_MS } from '#testing/time-limits';
import { waitUntil } from '#testing/wait-until';
import { TAB_OF } from './folded-panels';
import { idle } from './window';

export { emptyProfile, idle, load, open, reload } from './window';

type Name = string | RegExp;
/** An element or its test id. */
type Part = string | Element | Promise<Element>;

const OPTIONS = { delay: null, pointerEventsCheck: 0 };

/** Unlike Testing Library's own wait, this one does not observe every node of the page, which is slow in happy-dom. */
function waitFor(get: () => HTMLElement): Promise<HTMLElement> {
  return vi.waitFor(get, { interval: 20, timeout: WAIT_MS });
}

export async function find(part: Part): Promise<HTMLElement> {
  if (typeof part !== 'string') return (await part) as HTMLElement;
  return await waitFor(() => first(all(part), part));
}

export function all(testId: string, scope: ParentNode = document): HTMLElement[] {
  return [...scope.querySelectorAll<HTMLElement>(`[data-testid="${testId}"]`)];
}

/** The first element with this role and name. A string must match the whole name. */
export async function byRole(role: ByRoleMatcher, name?: Name, scope?: Part): Promise<HTMLElement> {
  const root = scope === undefined ? document.body : await find(scope);
  return await waitFor(() => {
    const others: string[] = [];
    const isWanted = (given: string): boolean => {
      others.push(given);
      return typeof name === 'string' ? given === name : (name?.test(given) ?? true);
    };
    const found = within(root).queryAllByRole(role, { name: isWanted });
    return first(found, `${role} ${String(name)}, only: ${others.join(' | ')}`);
  });
}

export const button = (name: Name, scope?: Part) => byRole('button', name, scope);
export const link = (name: Name, scope?: Part) => byRole('link', name, scope);
export const menuItem = (name: Name) => byRole('menuitem', name);
export const dialog = () => byRole('dialog');

/** The first field whose label contains this text. */
export async function field(label: Name, scope?: Part): Promise<HTMLElement> {
  const root = scope === undefined ? document.body : await find(scope);
  const options = { exact: false, selector: 'input, select, textarea' };
  return await waitFor(() => first(within(root).queryAllByLabelText(label, options), label));
}

function first(elements: readonly HTMLElement[], what: Name): HTMLElement {
  if (elements[0] === undefined) throw new Error(`The page has no ${String(what)}.`);
  return elements[0];
}

/** The text of an element, with single spaces. */
export function textOf(element: Element | null | undefined): string {
  return (element?.textContent ?? '').replace(/\s+/g, ' ').trim();
}

/** Waits until a part contains a text. */
export async function expectText(part: Part, text: Name): Promise<void> {
  const element = await find(part);
  // An element with a test id may be replaced while the test waits.
  await expect.poll(() => textOf(typeof part === 'string' ? all(part)[0] : element)).toMatch(text);
}

/** The problems that the page announces. A long task announces its progress too, but only on a slow machine. */
export function alerts(): string[] {
  return [...document.querySelectorAll('[role=alert]:not(#progress-activity)')]
    .map(textOf)
    .filter(Boolean);
}

export async function expectAlert(text: Name): Promise<void> {
  await expect.poll(() => alerts().join(' ')).toMatch(text);
}

export async function expectAbsent(testId: string): Promise<void> {
  await expect.poll(() => all(testId).length, { message: testId }).toBe(0);
}

/** The Why panel's heading if it is open, or else the sentence that is announced. */
export function sentence(): string {
  return textOf(document.querySelector('[data-testid="why"] h2') ?? all('spoken-sentence')[0]);
}

export async function expectSentence(text: Name): Promise<void> {
  await expect.poll(sentence).toMatch(text);
}

const timeline = (name: string) => document.querySelector('[role="slider"]')?.getAttribute(name);
export const frame = (): number => Number(timeline('aria-valuenow'));
export const lastFrame = (): number => Number(timeline('aria-valuemax'));

export async function click(part: Part): Promise<void> {
  await userEvent.click(await find(part), OPTIONS);
  await idle();
}

/** Presses a key such as `End` or `Control+z`. */
export async function press(keys: string, times = 1): Promise<void> {
  const held = keys.split('+');
  const stroke = [...held.map((key) => `{${key}>}`), ...held.map((key) => `{/${key}}`).reverse()];
  for (let time = 0; time < times; time += 1)
    await userEvent.keyboard(keys.length === 1 ? keys : stroke.join(''), OPTIONS);
  await idle();
}

export async function pressOn(part: Part, key: string): Promise<void> {
  (await find(part)).focus();
  await press(key);
}

/** Closes the open dialog as Esc does in a browser. */
export async function cancelDialog(): Promise<void> {
  fireEvent(await dialog(), new Event('cancel', { cancelable: true }));
  await idle();
}

/** Replaces the text of a field, or chooses an option by its value or text. */
export async function fill(part: Part, text: string): Promise<void> {
  const input = await find(part);
  const options = [...input.querySelectorAll('option')];
  const option = options.find((one) => one.value === text || textOf(one) === text);
  if (options.length > 0 && option === undefined) throw new Error(`There is no option ${text}.`);
  // Svelte looks for `:checked`, which no option matches in happy-dom.
  const checked = option && vi.spyOn(input, 'querySelector').mockReturnValue(option);
  fireEvent.input(input, { target: { value: option?.value ?? text } });
  fireEvent.change(input);
  checked?.mockRestore();
  await idle();
}

export async function upload(part: Part, name: string, content: string | Buffer): Promise<void> {
  const files = [new File([new Uint8Array(Buffer.from(content))], name)];
  fireEvent.change(await find(part), { target: { files } });
  await idle();
}

/** The text of the file that a click on `part` saves. */
export async function savedFile(part: Part): Promise<string> {
  const saved = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:saved');
  const followed = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  await click(part);
  const blob = await waitUntil(() => saved.mock.lastCall?.[0] as Blob);
  for (const spy of [saved, followed]) spy.mockRestore();
  return await blob.text();
}

/** The link from Share, which a dialog shows because the clipboard is denied. */
export async function sharedLink(): Promise<string> {
  await click(button('Share'));
  const value = await valueOf(field('Link to this frame'));
  await cancelDialog();
  return value;
}

/** Shows a panel of the inspector, or unfolds a part of one. */
export async function tab(name: string): Promise<void> {
  await click(byRole('tab', new RegExp(`^${TAB_OF[name] ?? name}`), 'inspector'));
  if (!(name in TAB_OF)) return;
  const inspector = within(await find('inspector'));
  const title = await waitFor(() =>
    inspector.getByText(name, { selector: 'summary, summary span' }),
  );
  if (title.closest('details')?.open !== true) await click(title);
}

/** Presses a button or follows a link in the top bar's menu. */
export async function more(name: string): Promise<void> {
  await click('more');
  const menu = within(await find('more-menu'));
  await click(waitFor(() => menu.getByText(name)));
}

export async function openWork(): Promise<HTMLElement> {
  if (all('work').length === 0) await more('My work');
  return await find('work');
}

/** The marks that the stage draws, of those whose key begins with these words. */
export function drawn(key = ''): Element[] {
  return [...document.querySelectorAll('svg.stage [data-key]:not([display="none"])')].filter(
    (mark) => mark.getAttribute('data-key')?.startsWith(key),
  );
}

/** Opens the menu of a mark on the stage, and chooses an item and then those of its submenus. */
export async function act(mark: Part, ...items: readonly Name[]): Promise<void> {
  await pressOn(mark, 'Enter');
  for (const item of items) await click(menuItem(item));
}

/** Opens the form of a command. */
export async function commandForm(name: string): Promise<HTMLElement> {
  await press('/');
  await click(button(name, dialog()));
  return await dialog();
}

/** Gives a command through its form, with `fields` by label, and goes to its last frame. */
export async function command(name: string, fields: Record<string, string> = {}): Promise<void> {
  const form = await commandForm(name);
  for (const [label, value] of Object.entries(fields)) await fill(field(label, form), value);
  const run = await button('Run', form);
  await expect.poll(() => run).toBeEnabled();
  await click(run);
  await expect.poll(() => screen.queryByRole('dialog')).toBeNull();
  await press('End');
}

/** Keeps the clock from starting after an action, for tests that give commands at exact times. */
export function stayPausedAfterActions(): void {
  localStorage.setItem('isrscope.playsAfterAction', 'off');
}

export async function valueOf(part: Part): Promise<string> {
  return ((await find(part)) as HTMLInputElement).value;
}

/** Goes from Learn back to the open run. */
export async function leaveLearn(): Promise<void> {
  await click(document.querySelector('header a.title') ?? 'a link to the open run');
  await find('stage');
}
