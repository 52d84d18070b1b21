import { messages, type Value } from '#i18n/messages';

/** What a reader of the essay can do with a design. */
export const designActions = messages('design-actions', {
  copyLink: 'Copy link',
  openSandbox: 'Open in the sandbox',
  putOnSlide: 'Put on a slide',
  copied: 'The link to this design was copied.',
  copyManually: 'Copy this link:',
  opening: 'Opening…',
  failed: (reason: Value) => `The design could not be opened. ${reason}`,
});
