import type { Language } from '#i18n/messages';

/**
 * The paragraph of a lesson's article on why Kafka works that way. Only the site's renderer needs it, so it is not in
 * `messages/`, all of whose Chinese the application loads.
 */
export type Rationale = Readonly<
  Record<Language, { readonly title: string; readonly text: string }>
>;
