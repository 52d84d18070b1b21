import { readFileSync } from 'node:fs';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawnSvg } from './drawn-svg';

const square = (x: number, more = '') => `<rect x="${x}" width="4" height="4" ${more}/>`;
const HEAD =
  '<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg" xmlns:i="urn:i" xmlns:xlink="http://www.w3.org/1999/xlink" width="40" height="4">';

/** Each part draws something, or has the word SECRET where nothing draws it. */
const PARTS = [
  `<g id="SECRET" data-name="SECRET" i:label='SECRET "a"' aria-label="SECRET">${square(0)}</g>`,
  `<g style="fill:red;display:none"><text>SECRET</text>${square(4)}</g>`,
  `<g display="none"><text>SECRET</text><g id="used">${square(8)}</g></g><use xlink:href="#used"/>`,
  '<g visibility="hidden"><text>SECRET</text></g><text opacity="0">SECRET</text>',
  `<style>.st0,.st1{display:none;} .st2{display:inline} #b{fill:blue}</style><g class="st1"><text class="st2">SECRET</text></g>${square(12, 'id="b"')}`,
  '<title>SECRET</title><desc>SECRET</desc><metadata>SECRET</metadata><!-- SECRET -->',
  '<i:pgf><![CDATA[SECRET]]></i:pgf><i:view current="SECRET"/>',
  '<defs><text id="inner">SECRET</text><g id="outer"><use href="#inner"/></g></defs><symbol><text>SECRET</text></symbol>',
  `<defs><linearGradient id="paint"><stop stop-color="green"/></linearGradient></defs>${square(16, 'fill="url(#paint)"')}`,
  `<clipPath id="clip">${square(22)}</clipPath>${square(20, `style="clip-path:url('#clip');fill-opacity:0.5"`)}`,
  square(28, 'opacity="0.5" display="none" style="display:inline"'),
];

test('an SVG draws the same without what is hidden and what its editor has recorded', async () => {
  // Another test file may have done this.
  await initWasm(readFileSync('node_modules/@resvg/resvg-wasm/index_bg.wasm')).catch(() => null);
  const pixelsOf = (svg: string) => [...new Resvg(svg).render().pixels];
  await fc.assert(
    fc.property(fc.shuffledSubarray(PARTS), (parts) => {
      const svg = `${HEAD}${parts.join('\n')}</svg>`;
      const drawn = drawnSvg(svg);
      expect(drawn).not.toContain('SECRET');
      expect(pixelsOf(drawn)).toEqual(pixelsOf(svg));
      expect(drawnSvg(drawn)).toBe(drawn);
    }),
  );
});

test.each([
  '<g display="none"><set attributeName="display" to="inline" begin="1s"/><text>a</text></g>',
  '<style>.a{opacity:0;animation:in 1s} @keyframes in{to{opacity:1}}</style><text class="a">a</text>',
  '<g visibility="hidden"><text visibility="visible">a</text></g>',
  '<foreignObject><h:p xmlns:h="http://www.w3.org/1999/xhtml">a &amp; b</h:p></foreignObject>',
])('%s is kept, because it is shown', (part) => {
  expect(drawnSvg(`${HEAD}${part}</svg>`)).toBe(`${HEAD}${part}</svg>`);
});
