/** The ways in which a Markdown document keeps the word SECRET from its audience. */

export const HIDDEN_ELEMENTS = [
  '<div hidden>SECRET</div>',
  '<span class="text-sm hidden">SECRET</span>',
  "<p style='color: red; display : none'>SECRET</p>",
  '<div style="visibility:hidden"><div>SECRET</div>\n\n- SECRET\n\n</div>',
  '<DIV\n  id="a"\n  HIDDEN=""\n>\n\n## SECRET\n\n```run\nproduce SECRET\n```\n\n</DIV>',
  '<div v-if="false">SECRET</div>',
  '<section data-visibility="hidden">SECRET</section>',
  '<template>SECRET</template>',
  '<img hidden src="SECRET.png" alt="SECRET">',
  '<style>\n.slide .draft { display: none }\n</style>\n<div class="draft">SECRET</div>',
  'SECRET <!-- .element: style="display: none" -->',
  '[//]: # (SECRET)',
  '<del>SECRET</del>',
  '- ~~SECRET~~',
];

/** Each begins with what ends the slide above. */
export const HIDDEN_SLIDES = [
  '---\nhide: true\n---\n\n# SECRET\n\n- SECRET\n\n<!-- SECRET -->',
  '---\nhide: ture\n---\n\n# SECRET',
  '---\nlayout: center\ndisabled: true\n---\n\n# SECRET\n\n```run\nproduce SECRET\n```',
  '---\n\n```yaml\nhide: true\n```\n\n# SECRET',
  '---\n\n# SECRET\n<!-- .slide: data-visibility="hidden" -->\n\n> Takeaway: SECRET',
  '---\n\n<!-- _class: lead hidden -->\n\n# SECRET',
  '---\n\n<style scoped>section { display: none }</style>\n\n# SECRET',
  '---\n\n## SECRET {visibility="hidden"}\n\n### SECRET\n\nSECRET',
];

/** Each may end a slide of a file whose slides rules separate. */
export const SPEAKER_NOTES = [
  '<!-- SECRET -->',
  'Note: SECRET',
  'notes:\nSECRET\n\n- SECRET\n\n### SECRET\n\n```sh\nSECRET\n```',
  '<aside class="notes">\n<p>SECRET</p>\n</aside>',
  '<aside class="note">SECRET</aside>',
  '::: notes\nSECRET\n:::',
  '<RenderWhen context="presenter">SECRET</RenderWhen>',
];
