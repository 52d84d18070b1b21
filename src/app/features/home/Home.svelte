<script lang="ts">
  import { COURSE } from '../../../content/course/order';
  import { getRunContext } from '../../run/context';
  import { contentTitle } from '../../ui/routes/content-pages';
  import { scenarioHash } from '../../ui/routes/route';
  import { libraryEntries, requestLocalized, startHash } from '../library/entries.svelte';
  import type { LessonProgress } from '../library/progress.svelte';
  import CourseCards from './CourseCards.svelte';
  import HomeCluster from './HomeCluster.svelte';
  import { home as t } from './messages/home';
  import { positionText } from './position';

  interface Props {
    readonly progress: LessonProgress;
    readonly onresume: () => void;
    readonly onsandbox: () => void;
  }
  const { progress, onresume, onsandbox }: Props = $props();
  const { session } = getRunContext();

  const lessons = libraryEntries(session, COURSE);
  const stored = requestLocalized(
    session,
    async () => (await session.request({ type: 'lastVisit' })).visit,
  );
  const visit = $derived(
    session.run === null ? stored.value : { ...session.run, frame: session.index },
  );
  /** The main button leads to the first lesson that is not finished, or else to the recap. */
  const main = $derived.by(() => {
    const id = COURSE.find((lesson) => progress.progressOf(lesson) !== 'finished');
    if (id === undefined) return { href: '#/recap', label: t().seeRecap };
    // A lesson that was left in the middle goes on from there.
    const href =
      visit?.scenarioId === id && !visit.isOwn
        ? scenarioHash({ modelId: 'kafka', scenarioId: id, at: visit.frame })
        : startHash({ modelId: 'kafka', id });
    const number = COURSE.indexOf(id) + 1;
    return { href, label: number === 1 ? t().startCourse : t().goToLesson(number) };
  });
</script>

<div class="hero" {@attach lessons.load} {@attach stored.load}>
  <div class="intro">
    <h1 tabindex="-1">{contentTitle('home')}</h1>
    <p class="lead">{t().lead}</p>
    <p class="actions">
      <a class="primary" href={main.href}>{main.label}</a>
      <button type="button" onclick={onsandbox}>{t().openSandbox}</button>
    </p>
    {#if visit !== null}
      <button type="button" class="resume" data-testid="resume" onclick={onresume}>
        <span class="label">{t().resume} <span aria-hidden="true">›</span></span>
        <span><b>{visit.title}</b> · {positionText(visit)}</span>
      </button>
    {/if}
  </div>
  <HomeCluster />
</div>
<CourseCards lessons={lessons.value ?? []} {progress} />
<div class="more">
  <p><b>{t().checkQuestion}</b> <a href="#/check">{t().checkLink}</a></p>
  <p><b>{t().logsQuestion}</b> <a href="#/logs">{t().logsLink}</a></p>
  <p><b>{t().bookQuestion}</b> <a href="#/chapter">{t().bookLink}</a></p>
  <p><b>{t().teachingQuestion}</b> <a href="#/playlists">{t().talksLink}</a></p>
</div>

<style>
  .hero {
    display: grid;
    grid-template-columns: minmax(0, 460px) minmax(58%, 1fr);
    gap: 16px 24px;
    margin: -8px 0 10px;
  }
  .intro {
    padding-top: 24px;
  }
  h1 {
    margin: 0;
    font-size: 44px;
    line-height: 1.16;
    letter-spacing: -0.02em;
  }
  .lead {
    margin: 16px 0 22px;
    color: var(--ink2);
    font-size: 18px;
    line-height: 1.5;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
    margin: 0;
  }
  .actions > * {
    display: grid;
    place-items: center;
    min-width: 170px;
    min-height: 48px;
    padding: 0 18px;
    border-radius: 8px;
    font-size: 15px;
    font-weight: 600;
  }
  .primary {
    border: 1px solid var(--accent);
    background: var(--accent);
    color: var(--on-accent);
    text-decoration: none;
    forced-color-adjust: none;
  }
  .resume {
    display: grid;
    gap: 2px;
    width: 100%;
    margin-top: 16px;
    padding: 9px 14px;
    border-color: transparent;
    border-radius: 10px;
    background: var(--isr);
    font-size: 14px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  .label {
    color: var(--accent);
    font-weight: 600;
  }
  b {
    font-weight: 600;
  }
  .more {
    display: grid;
    grid-template-columns: auto auto;
    justify-content: space-between;
    gap: 6px 32px;
    margin-top: 12px;
  }
  .more p {
    margin: 0;
  }
  .more a {
    color: var(--accent);
  }
  @media (width < 1024px) {
    .hero {
      grid-template-columns: 100%;
      margin-bottom: 24px;
    }
    .more {
      grid-template-columns: 100%;
      gap: 12px;
    }
    .intro {
      padding-top: 8px;
    }
    h1 {
      font-size: 32px;
    }
    .lead {
      margin-block: 10px 16px;
      font-size: 16px;
    }
  }
</style>
