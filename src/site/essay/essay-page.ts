import documents from 'virtual:translated-documents';
import t from '#texts/essay';
import type { Simulator } from '#app/run/simulator';
import { chosen } from '#i18n/texts';
import { essayPath } from '#input/article-path';
import type { SitePart } from '../page';
import { pageOf, previewOf } from '../render-page';
import { stillMarkup } from '../still-markup';
import { essayContent } from './essay-content';
import Essay from './Essay.svelte';
import EssayPreview from './EssayPreview.svelte';

/** The essay in the chosen language. Every language has the English preview. */
export async function essayPage(simulator: Simulator): Promise<SitePart> {
  const { language } = chosen();
  const content = await essayContent(simulator, (await documents.essay[language]()).default);
  const { title, description } = t();
  const preview = previewOf('invent');
  const heading = { path: essayPath(language), title, description, preview, isTranslated: true };
  return {
    pages: [pageOf(heading, Essay, { content })],
    previews: language === 'en' ? { [preview]: stillMarkup(EssayPreview, { content }, '') } : {},
    charts: {},
  };
}
