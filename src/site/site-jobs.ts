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
import { questionGroups } from '../content/questions';
import { allAnswers, type MessageAnswer } from '../tools/logs/known-messages/answer';
import { languageTag } from '../i18n/format';
import { chosen, type Language } from '../i18n/messages';
import { questionPath } from '../input/article-path';
import type { LibraryEntry } from '../worker/protocol/library';
import type { Excerpt } from './excerpt';
import { articleOfEntry, contents, messageAt, playerAt } from './links';
import { site as t } from './messages/site';
import { rootOf, type Page, type SitePart } from './page';
import Article from './pages/Article.svelte';
import Contents from './pages/Contents.svelte';
import Message from '../tools/logs/site/Message.svelte';
import MessageIndex from '../tools/logs/site/MessageIndex.svelte';
import Preview from './pages/Preview.svelte';
import Question from './pages/Question.svelte';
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

/** The site as jobs that can be done in any order, one at a time. Only the course, the method, the glossary, the legend and the known messages are translated. */
export async function siteJobs(): Promise<readonly (() => Promise<SitePart>)[]> {
  const reader = new Reader();
  const [chinese, english] = [await editionIn('zh', reader), await editionIn('en', reader)];
  return [
    ...english.entries.map(
      ({ id }) =>
        () =>
          scenarioPages(reader, id, [english, chinese]),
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

/** A scenario's articles, and the pages that show one of their figures. English comes first among the editions. */
async function scenarioPages(
  reader: Reader,
  id: string,
  editions: readonly Edition[],
): Promise<SitePart> {
  const pages: Page[] = [];
  const previews: Record<string, string> = {};
  let latest: { readonly article: Page; readonly content: ArticleContent } | undefined;
  for (const edition of editions) {
    await reader.choose(edition.language);
    const entry = edition.entries.find((each) => each.id === id);
    if (entry === undefined) throw new Error(`The library lacks ${id}.`);
    const isLesson = entry.group === 'course';
    if (latest === undefined || isLesson) {
      const content = await reader.article(id);
      latest = { article: articlePage(entry, content, edition), content };
      pages.push(latest.article);
      if (isLesson && edition.language === 'en')
        Object.assign(previews, previewsOf(entry, content));
    }
    const { article, content } = latest;
    const excerptAt = (label: string): Excerpt => {
      const text = content.steps.find((step) => step.label === label)?.text ?? '';
      return { article, label, text };
    };
    for (const answer of allAnswers()) {
      const { shownIn } = answer;
      if (shownIn?.scenarioId === id) pages.push(messagePage(answer, excerptAt(shownIn.step)));
    }
    pages.push(...(await questionPages(reader, id, excerptAt)));
  }
  await reader.release();
  return { pages, previews };
}

function articlePage(
  entry: LibraryEntry,
  content: ArticleContent,
  { entries, findTerms }: Edition,
): Page {
  const isLesson = entry.group === 'course';
  const heading = {
    path: articleOfEntry(entry),
    title: entry.modelId === 'minikafka' ? t().miniKafkaTitle(entry.title) : entry.title,
    description: entry.summary,
    preview: isLesson ? previewOf(entry.id) : SHARED_PREVIEW,
    scenario: { id: entry.id, player: playerAt(entry, null) },
    isTranslated: isLesson,
  };
  return pageOf(heading, Article, { entry, entries, content, findTerms });
}

function messagePage(answer: MessageAnswer, excerpt: Excerpt | null): Page {
  const heading = {
    path: messageAt(answer.name),
    title: t().messageTitle(answer.title),
    description: answer.meaning,
    ...playing(excerpt),
    isTranslated: true,
  };
  return pageOf(heading, Message, { answer, excerpt });
}

/** The pages of the questions whose figure is from this scenario. */
async function questionPages(
  reader: Reader,
  scenarioId: string,
  excerptAt: (label: string) => Excerpt,
): Promise<readonly Page[]> {
  const pages: Page[] = [];
  for (const question of questionGroups.flatMap(({ questions }) => questions)) {
    const step = question.shown.find((place) => place.of === 'beat');
    if (question.sections === undefined || step?.scenarioId !== scenarioId) continue;
    const isTranslated = question.isTranslated === true;
    if (!isTranslated && chosen().language !== 'en') continue;
    const excerpt = excerptAt(step.beat);
    const heading = {
      path: questionPath(question.id),
      title: question.ask,
      description: question.exact,
      ...playing(excerpt),
      isTranslated,
    };
    pages.push(pageOf(heading, Question, { question, known: await reader.known(), excerpt }));
  }
  return pages;
}

/** What a page needs to play an excerpt's figure. */
function playing(excerpt: Excerpt | null): Pick<Page, 'scenario'> {
  const scenario = excerpt?.article.scenario;
  return scenario === undefined ? {} : { scenario };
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
    const index = {
      path: messageAt(null),
      title: t().messagesTitle,
      description: t().messagesDescription,
    };
    pages.push(
      pageOf({ ...index, isTranslated: true }, MessageIndex, {}),
      ...allAnswers()
        .filter(({ shownIn }) => shownIn === null)
        .map((answer) => messagePage(answer, null)),
      pageOf({ ...book, isTranslated: true }, Contents, {
        entries: language === 'en' ? entries : lessons,
      }),
      referencePage('glossary', t().glossaryDescription, { glossary }),
      referencePage('legend', t().legendDescription, 'legend'),
    );
    if (language !== 'en') continue;
    const { stills } = await reader.ask({ type: 'orderRun', acks: '1' });
    const home = { path: '', title: t().homeTitle, description: t().homeDescription };
    pages.push(
      referencePage('questions', t().questionsDescription, await reader.known()),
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
