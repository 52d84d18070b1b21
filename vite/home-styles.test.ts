import { expect, test } from 'vitest';
import { homeStyles } from './home-styles.ts';

const body = '<div class="hero svelte-home"></div>';

test('keeps the home page’s rules and global rules, in their order', () => {
  const site = 'p.svelte-home{content:"}"}html{color:red}@media print{.svelte-home{top:0}}';
  expect(homeStyles({ body, site, application: '' })).toBe(site);
});

test('omits the rules of other components', () => {
  const site = 'p.svelte-article{top:0}@media print{.svelte-article{top:0}}';
  expect(homeStyles({ body, site, application: '' })).toBe('');
});

test('omits a rule only if the application has it under the same condition', () => {
  const application = 'a{top:0}@media print{b{top:0}}';
  expect(homeStyles({ body, site: 'a{top:0}b{top:0}', application })).toBe('b{top:0}');
});
