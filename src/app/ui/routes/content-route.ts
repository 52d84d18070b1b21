import { CONTENT_PAGE } from '../../../input/content-page';

/**
 * A content page and a part of it: a comparison (at an instant), a question, a heading, a term, or a playlist by
 * its id or link code.
 */
export interface ContentRoute {
  readonly page:
    | 'home'
    /** `#/library`, `#/library?q=data+loss`: The library, optionally with a search. */
    | 'library'
    /** `#/chapter`: MiniKafka's experiment, exercises and scenarios. */
    | 'chapter'
    /** `#/recap`, `#/recap/2`: The recap of a part of the course. */
    | 'recap'
    /** `#/check`, `#/check?replicas=3&acks=1`: Check a config, with settings named as the options of `isrscope check`. `storage=ephemeral` says that disks do not survive a crash. */
    | 'check'
    /**
     * `#/logs`, `#/logs/example`, `#/logs/cluster-example`, `#/logs/z.CODE`: Read your logs, its examples, and a
     * shared incident.
     */
    | 'logs'
    /** `#/drills`, `#/drills/writes-are-slow`, `#/drills/writes-are-slow/7`: The drills, one of them, and a numbered variant. */
    | 'drills'
    /** `#/homework`, `#/homework/z1.CODE`, `#/homework/z1.CODE/2`: Set homework, do it, and one of its drills. */
    | 'homework'
    /** `#/submission/z1.CODE`, `#/submission/z1.CODE/2`: What a student handed in, and the replay of one task. */
    | 'submission'
    /** `#/grade`: Grade the links of a class. */
    | 'grade'
    /** `#/kips`, `#/kips/lost-record/35`: What each KIP changed, or one of its comparisons at a position. */
    | 'kips'
    /** `#/versus`, `#/versus/promotion`: Where MiniKafka and Kafka differ. */
    | 'versus'
    /**
     * `#/compare/RUN~OTHER`, `#/compare/slow-follower~generation=2.7~minInsyncReplicas=1`: Two runs by id or share
     * code, or a run beside other settings. `producer.acks=1` changes every simulated producer, and `acks=1` every
     * produce command.
     */
    | 'compare'
    /** `#/questions`: Common questions about the ISR. */
    | 'questions'
    /** `#/fidelity`, `#/fidelity/left-out`: How accurate the models are. */
    | 'fidelity'
    /** `#/glossary`, `#/glossary/isr`: The glossary. */
    | 'glossary'
    /** `#/transcript`: The open run as text. */
    | 'transcript'
    /** `#/handout/talk-15`: The handout of a talk or a playlist. */
    | 'handout'
    /**
     * `#/playlists`, `#/playlists/talk-15`, `#/playlists/z.CODE`: Talks and playlists, one of them, and a shared
     * playlist.
     */
    | 'playlists'
    /** `#/rules`, `#/rules/SH-3`: The rules of both models. */
    | 'rules';
  readonly id: string | null;
  readonly at: number | null;
  /** The library's search, or the whole query string of the configuration check. */
  readonly query?: string;
}

export const HOME: ContentRoute = { page: 'home', id: null, at: null };

/** Whether the first part of a hash names a content page. */
export function isContentPage(name: string): name is ContentRoute['page'] {
  return CONTENT_PAGE.test(name);
}

/** The hash of a page: `#/`, `#/kips/lost-record/35`, `#/library?q=data+loss`. */
export function formatContentRoute({ page, id, at, query = '' }: ContentRoute): string {
  if (page === 'home') return '#/';
  if (page === 'check' && query !== '') return `#/check?${query}`;
  if (query !== '') return `#/${page}?${new URLSearchParams({ q: query }).toString()}`;
  return ['#', page, id, at].filter((part) => part !== null).join('/');
}
