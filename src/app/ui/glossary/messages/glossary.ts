import { messages, type Value } from '#i18n/messages';

/** Glossary terms in running text. */
export const glossary = messages('glossary', {
  entryName: (title: Value) => `Glossary: ${title}`,
  glossaryLink: 'Glossary',
  close: 'Close',
});
