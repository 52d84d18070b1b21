import { chosen } from '#i18n/messages';

/** The page of a known message, such as NOT_ENOUGH_REPLICAS. Null gives their index. */
export function messagePath(name: string | null, language = chosen().language): string {
  const index = language === 'en' ? 'messages/' : `${language}/messages/`;
  return name === null ? index : `${index}${name}/`;
}
