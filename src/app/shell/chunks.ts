import type { Component } from 'svelte';
import type { WindowProps } from '../features/present/window-props';
import { Chunk } from '../ui/chunk.svelte';
import type { RunContext } from '../run/context';
import type { ContentRoute } from '../ui/routes/content-route';
import type { SitePageProps } from './site-page-props';

/** The views that replace the main layout while the window is presenting. */
export const presentationViews: Record<
  'audience' | 'presenter' | 'recording',
  Chunk<{ default: Component<WindowProps> | Component }>
> = {
  audience: new Chunk(() => import('../features/present/AudienceView.svelte')),
  presenter: new Chunk(() => import('../features/present/Presenter.svelte')),
  recording: new Chunk(() => import('../features/video/RecordingView.svelte')),
};

export const contentPage = new Chunk(() => import('./ContentPage.svelte'));

/** The pages under the top bar. */
export const sitePages: Partial<
  Record<ContentRoute['page'], Chunk<{ default: Component<SitePageProps> }>>
> = {
  home: new Chunk(() => import('./HomePage.svelte')),
  library: new Chunk(() => import('./LibraryPage.svelte')),
  check: new Chunk(() => import('./CheckPage.svelte')),
  logs: new Chunk(() => import('./LogsPage.svelte')),
  chapter: new Chunk(() => import('./ChapterPage.svelte')),
};

export const progressPanel = new Chunk(() => import('./ProgressPanel.svelte'));

export const lessonEditor = new Chunk(() => import('../features/editor/EditorPanel.svelte'));

export const liveBar = new Chunk(() => import('../features/sandbox/live/LiveBar.svelte'));

export const spaceTimeView = new Chunk(() => import('../features/space-time/SpaceTimeView.svelte'));

/**
 * The only split that is not a route, a model, a language or video export. The inspector, the questions, the sandbox's
 * controls and the dialogs would take a Kafka lesson over the size budget, so they load as soon as its first frame is drawn.
 */
export const tools = new Chunk(() => import('./tools'));

/** Whether the run's first frame has been drawn, or has failed to load. */
export function firstFrameSettled({ session, view }: RunContext): boolean {
  if (session.run === null) return false;
  return view.current === 'space-time' ? spaceTimeView.settled : session.moment !== null;
}
