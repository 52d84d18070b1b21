/** Every page of the site, from the scenarios and the application's own components. */
import '../app/shell/app.css';
import '../app/shell/fonts.css';
import type { Component, ComponentProps } from 'svelte';
import { shell } from '../app/shell/messages/shell';
import { glossaryParts, termFinder } from '../app/ui/glossary/glossary';
import { glossaryText } from '../app/ui/glossary/glossary-text';
import { contentTitle } from '../app/ui/routes/content-pages';
import { languageTag } from '../i18n/format';
import { chosen } from '../i18n/messages';
import type { LibraryEntry } from '../worker/protocol/library';
import { articleOf, contents, playerAt } from './links';
import { site as t } from './messages/site';
import { rootOf, type Page, type Site } from './page';
import Article from './pages/Article.svelte';
import Contents from './pages/Contents.svelte';
import Preview from './pages/Preview.svelte';
import Reference from './pages/Reference.svelte';
import StillHome from './pages/StillHome.svelte';
import { Reader } from './reader';
import { stillMarkup } from './still-markup';

const previewOf = (name: string): string => `learn/previews/${name}.png`;
const SHARED_PREVIEW = previewOf('isrscope');

type Heading = Pick<Page, 'path' | 'title' | 'description'> &
  Partial<Pick<Page, 'preview' | 'scenario'>> & { readonly isTranslated: boolean };

/** What every page's component gets. */
interface Placed {
  readonly root: string;
  /** The path of the page in the other language; null if there is none. */
  readonly translation: string | null;
}

export async function renderSite(): Promise<Site> {
  const reader = new Reader();
  await reader.choose('zh');
  const chinese = await articlesOf(reader);
  await reader.choose('en');
  const english = await articlesOf(reader);
  const { entries } = await reader.ask({ type: 'library', ids: null });
  const lessons = entries.filter(({ group }) => group === 'course');
  const { stills } = await reader.ask({ type: 'orderRun', acks: '1' });
  const heading = { path: '', title: t().homeTitle, description: t().homeDescription };
  return {
    home: pageOf({ ...heading, isTranslated: false }, StillHome, { lessons, stills }),
    articles: [...english, ...chinese],
    previews: await previewsOf(reader, lessons),
  };
}

/** In the chosen language. Only the course and the glossary are translated. */
async function articlesOf(reader: Reader): Promise<readonly Page[]> {
  const { language } = chosen();
  const { entries } = await reader.ask({ type: 'library', ids: null });
  const own = entries.filter(({ group }) => language === 'en' || group === 'course');
  const glossary = glossaryParts(await glossaryText(language));
  const findTerms = termFinder(glossary);
  const pages = [
    pageOf(
      { path: contents(), title: t().bookTitle, description: t().bookLead, isTranslated: true },
      Contents,
      { entries: own },
    ),
    referencePage('glossary', t().glossaryDescription, { glossary }),
  ];
  if (language === 'en') {
    const { catalogue } = await reader.ask({ type: 'catalogue' });
    const { comparisons } = await reader.ask({ type: 'comparisons' });
    pages.push(referencePage('questions', t().questionsDescription, { catalogue, comparisons }));
  }
  for (const entry of own) {
    const isLesson = entry.group === 'course';
    const heading = {
      path: articleOf(entry),
      title: entry.modelId === 'minikafka' ? t().miniKafkaTitle(entry.title) : entry.title,
      description: entry.summary,
      preview: isLesson ? previewOf(entry.id) : SHARED_PREVIEW,
      scenario: { id: entry.id, player: playerAt(entry, null) },
      isTranslated: isLesson,
    };
    const content = await reader.article(entry.id);
    pages.push(pageOf(heading, Article, { entry, entries, content, findTerms }));
  }
  return pages;
}

function referencePage(
  name: 'glossary' | 'questions',
  description: string,
  content: ComponentProps<typeof Reference>['content'],
): Page {
  const title = contentTitle(name);
  const path = `${contents()}${name}/`;
  const heading = { path, title, description, isTranslated: name === 'glossary' };
  return pageOf(heading, Reference, { title, content });
}

function pageOf<Props extends object>(
  { isTranslated, ...heading }: Heading,
  component: Component<Props & Placed>,
  props: NoInfer<Omit<Props, keyof Placed>>,
): Page {
  const { path } = heading;
  const { language } = chosen();
  const root = rootOf(path);
  const other = language === 'en' ? `zh/${path}` : path.replace('zh/', '');
  const placed = { ...props, root, translation: isTranslated ? other : null } as Props & Placed;
  return {
    preview: SHARED_PREVIEW,
    ...heading,
    language,
    languageTag: languageTag(),
    translations: isTranslated ? { [shell().otherLanguageTag]: other } : {},
    body: stillMarkup(component, placed, root),
  };
}

async function previewsOf(reader: Reader, lessons: readonly LibraryEntry[]) {
  const previews: Record<string, string> = {};
  for (const { id, number, title } of lessons) {
    const { frame } = await reader.ask({ type: 'lessonPicture', scenarioId: id });
    const draw = (label: string, heading: string): string =>
      stillMarkup(Preview, { frame, label, heading }, '');
    previews[previewOf(id)] = draw(t().lessonOf(number, lessons.length), title);
    if (id === 'follower-leaves-the-isr') previews[SHARED_PREVIEW] = draw('', t().bookTitle);
  }
  return previews;
}
