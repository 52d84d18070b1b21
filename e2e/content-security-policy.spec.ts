import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from './simulator-page';

/** The policy of the built page, by directive. */
function policyOf(html: string): ReadonlyMap<string, readonly string[]> {
  const [, text = ''] = /http-equiv="Content-Security-Policy"\s+content="([^"]*)"/.exec(html) ?? [];
  const directives = text
    .replaceAll('&#39;', "'")
    .split(';')
    .map((directive) => directive.trim().split(/\s+/));
  return new Map(directives.map(([name = '', ...sources]) => [name, sources]));
}

test('the built page’s policy allows its own origin and nothing inline', () => {
  const html = readFileSync('dist/index.html', 'utf8');
  const policy = policyOf(html);
  expect(policy.get('default-src')).toEqual(["'none'"]);
  for (const name of ['script-src', 'style-src', 'worker-src', 'connect-src']) {
    expect(policy.get(name), name).toEqual(["'self'"]);
  }
  for (const name of ['base-uri', 'form-action']) expect(policy.get(name)).toEqual(["'none'"]);
  const allowed = new Set(["'none'", "'self'", 'data:', 'blob:']);
  expect([...policy.values()].flat().filter((source) => !allowed.has(source))).toEqual([]);
  // The policy precedes everything that it governs.
  expect(html.indexOf('Content-Security-Policy')).toBeLessThan(html.search(/<script|<link|<style/));
  expect(html.match(/<script(?![^>]*\ssrc=)/g) ?? []).toEqual([]);
  expect(html.match(/<style|\sstyle=|\son\w+=/g) ?? []).toEqual([]);
  const addresses = [...html.matchAll(/(?:src|href)="([^"]*)"/g)].map(([, address]) => address);
  expect(addresses.filter((address) => !address?.startsWith('./'))).toEqual([]);
});

test('no script of the build uses eval or new Function', () => {
  const programs = readdirSync('dist/assets').filter((name) => name.endsWith('.js'));
  expect(programs.length).toBeGreaterThan(20);
  // `eval(a,b=null){` defines a method of that name, and cannot be a call.
  const bad = programs.filter((name) =>
    /(?<![\w.$])eval\((?![\w,=]*\)\{)|new Function\(/.test(
      readFileSync(`dist/assets/${name}`, 'utf8'),
    ),
  );
  expect(bad).toEqual([]);
});

test('no component takes a custom property, which Svelte wraps in an inline style', () => {
  const bad = readdirSync('dist/assets').filter((name) =>
    readFileSync(`dist/assets/${name}`, 'utf8').includes('<svelte-css-wrapper'),
  );
  expect(bad).toEqual([]);
});

test('inline script, inline style, eval and other origins are blocked', async ({ page }) => {
  // The browser logs violations as console errors, so this test does not use the `simulator` fixture.
  await page.goto('./');
  const directives = [
    'script-src-elem',
    'style-src-attr',
    'style-src-elem',
    'img-src',
    'connect-src',
    'frame-src',
    'script-src',
  ];
  const refused = await page.evaluate(async (expected) => {
    const found: string[] = [];
    document.addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
      found.push(effectiveDirective);
    });
    const flags = window as { inline?: boolean; evaluated?: boolean };
    const script = document.createElement('script');
    script.textContent = 'window.inline = true';
    document.body.append(script);
    const styled = document.createElement('p');
    styled.setAttribute('style', 'position: fixed');
    document.body.append(styled);
    const sheet = document.createElement('style');
    sheet.textContent = 'body { outline: 7px solid red }';
    document.head.append(sheet);
    const image = document.createElement('img');
    image.src = 'http://other.invalid/a.png';
    document.body.append(image);
    const frame = document.createElement('iframe');
    frame.src = 'http://other.invalid/';
    document.body.append(frame);
    const fetched = await fetch('http://other.invalid/a').then(
      () => true,
      () => false,
    );
    // Playwright's own call is exempt from the policy, but a timer of the page is not.
    const evaluated = await new Promise<boolean>((resolve) => {
      setTimeout(() => {
        try {
          resolve((0, eval)('true') as boolean);
        } catch {
          resolve(false);
        }
      });
    });
    // Violations are reported in later tasks.
    while (!expected.every((directive) => found.includes(directive)))
      await new Promise((resolve) => {
        document.addEventListener('securitypolicyviolation', resolve, { once: true });
      });
    return {
      directives: [...new Set(found)].sort(),
      ran: [flags.inline ?? false, fetched, evaluated],
      styled: getComputedStyle(styled).position,
      outline: getComputedStyle(document.body).outlineWidth,
    };
  }, directives);
  expect(refused.ran).toEqual([false, false, false]);
  expect(refused.styled).toBe('static');
  expect(refused.outline).not.toBe('7px');
  expect(refused.directives).toEqual(expect.arrayContaining(directives));
});
