/** Every page of the site, from the scenarios and the application's own components. */
import '../app/shell/app.css';
import '../app/shell/fonts.css';
import type { Component } from 'svelte';
import { shell } from '../app/shell/messages/shell';
import { glossaryParts, termFinder, type TermPart } from '../app/ui/glossary/glossary';
import { glossaryText } from '../app/ui/glossary/glossary-text';
import { common } from '../app/ui/messages/common';
import { contentTitle } from '../app/ui/routes/content-pages';
import { COURSE } from '../content/course/order';
import { languageTag } from '../i18n/format';
import { chosen, type Language } from '../i18n/messages';
import type { LibraryEntry } from '../worker/protocol/library';
import { articleOfEntry, contents, playerAt } from './links';
import { site as t } from './messages/site';
import { rootOf, type Page, type SitePart } from './page';
import Article from './pages/Article.svelte';
import Contents from './pages/Contents.svelte';
import Preview from './pages/Preview.svelte';
import Reference from './pages/Reference.svelte';
import StillHome from './pages/StillHome.svelte';
import { Reader, type ArticleContent } from './reader';
import type { ReferenceContent } from './reference-content';
import { stillMarkup } from './still-markup';

const previewOf = (name: string): string => `learn/previews/${name}.png`;
const SHARED_PREVIEW = previewOf('isrscope');
const SHARED_PREVIEW_LESSON = 'follower-leaves-the-isr';

type Heading = Pick<Page, 'path' | 'title' | 'description'> &
  Partial<Pick<Page, 'preview' | 'scenario'>> & { readonly isTranslated: boolean };

/** What every page's component gets. */
interface Placed {
  readonly root: string;
  /** The path of the page in the other language; null if there is none. */
  readonly translation: string | null;
}

/** One language's texts that many pages need. */
interface Edition {
  readonly language: Language;
  readonly entries: readonly LibraryEntry[];
  readonly glossary: readonly TermPart[];
  readonly findTerms: ReturnType<typeof termFinder>;
}

/** The site as jobs that can be done in any order, one at a time. Only the course, the glossary and the legend are translated. */
export async function siteJobs(): Promise<readonly (() => Promise<SitePart>)[]> {
  const reader = new Reader();
  const [chinese, english] = [await editionIn('zh', reader), await editionIn('en', reader)];
  return [
    ...english.entries.map(
      ({ id, group }) =>
        () =>
          scenarioPages(reader, id, group === 'course' ? [english, chinese] : [english]),
    ),
    () => otherPages(reader, [english, chinese]),
  ];
}

async function editionIn(language: Language, reader: Reader): Promise<Edition> {
  await reader.choose(language);
  const { entries } = await reader.ask({ type: 'library', ids: null });
  const glossary = glossaryParts(await glossaryText(language));
  return { language, entries, glossary, findTerms: termFinder(glossary) };
}

async function scenarioPages(
  reader: Reader,
  id: string,
  editions: readonly Edition[],
): Promise<SitePart> {
  const pages: Page[] = [];
  const previews: Record<string, string> = {};
  for (const { language, entries, findTerms } of editions) {
    await reader.choose(language);
    const entry = entries.find((each) => each.id === id);
    if (entry === undefined) throw new Error(`The library lacks ${id}.`);
    const isLesson = entry.group === 'course';
    const heading = {
      path: articleOfEntry(entry),
      title: entry.modelId === 'minikafka' ? t().miniKafkaTitle(entry.title) : entry.title,
      description: entry.summary,
      preview: isLesson ? previewOf(id) : SHARED_PREVIEW,
      scenario: { id, player: playerAt(entry, null) },
      isTranslated: isLesson,
    };
    const content = await reader.article(id);
    pages.push(pageOf(heading, Article, { entry, entries, content, findTerms }));
    if (isLesson && language === 'en') Object.assign(previews, previewsOf(entry, content));
  }
  await reader.release();
  return { pages, previews };
}

/** A lesson's key step is the one that answers its first question. */
function previewsOf({ id, number, title }: LibraryEntry, { run, steps }: ArticleContent) {
  const moment = steps.find(({ questions }) => questions.length > 0)?.moment ?? null;
  if (moment === null) throw new Error(`${id} asks no question, so it has no key step.`);
  const draw = (label: string, heading: string): string =>
    stillMarkup(Preview, { moment, internals: run.internals, label, heading }, '');
  return {
    [previewOf(id)]: draw(t().lessonOf(number, COURSE.length), title),
    ...(id === SHARED_PREVIEW_LESSON && { [SHARED_PREVIEW]: draw('', t().bookTitle) }),
  };
}

async function otherPages(reader: Reader, editions: readonly Edition[]): Promise<SitePart> {
  const pages: Page[] = [];
  for (const { language, entries, glossary } of editions) {
    await reader.choose(language);
    const lessons = entries.filter(({ group }) => group === 'course');
    const book = { path: contents(), title: t().bookTitle, description: t().bookLead };
    pages.push(
      pageOf({ ...book, isTranslated: true }, Contents, {
        entries: language === 'en' ? entries : lessons,
      }),
      referencePage('glossary', t().glossaryDescription, { glossary }),
      referencePage('legend', t().legendDescription, 'legend'),
    );
    if (language !== 'en') continue;
    const { catalogue } = await reader.ask({ type: 'catalogue' });
    const { comparisons } = await reader.ask({ type: 'comparisons' });
    const { stills } = await reader.ask({ type: 'orderRun', acks: '1' });
    const home = { path: '', title: t().homeTitle, description: t().homeDescription };
    pages.push(
      referencePage('questions', t().questionsDescription, { catalogue, comparisons }),
      pageOf({ ...home, isTranslated: false }, StillHome, { lessons, stills }),
    );
  }
  return { pages, previews: {} };
}

function referencePage(
  name: 'glossary' | 'legend' | 'questions',
  description: string,
  content: ReferenceContent,
): Page {
  const title = name === 'legend' ? common().legend : contentTitle(name);
  const path = `${contents()}${name}/`;
  const heading = { path, title, description, isTranslated: name !== 'questions' };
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
    languageTag: languageTag(),
    translations: isTranslated ? { [shell().otherLanguageTag]: other } : {},
    body: stillMarkup(component, placed, root),
  };
}
