import { messages, type Value } from '../../../../i18n/messages';

/** Glossary terms in running text. */
export const glossary = messages('glossary', {
  glossary: (title: Value) => `Glossary: ${title}`,
  glossary2: 'Glossary',
  close: 'Close',
});
