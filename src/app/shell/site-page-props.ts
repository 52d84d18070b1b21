import type { LessonProgress } from '../features/library/progress.svelte';
import type { PlaylistPosition } from '../../lessons/playlist';
import type { Router } from './router.svelte';

/** What the home page, the library and the chapter page receive. */
export interface SitePageProps {
  readonly router: Router;
  readonly progress: LessonProgress;
  readonly onpresent: (from: PlaylistPosition) => void;
}
