import '../catalogue';
import { loadLanguageAndLessons } from '../load-language';

/** The Chinese translations of every scenario that has one. */
export const chinese = await loadLanguageAndLessons('zh');
