/** The keys of the simulator's own saved work. Tools have further keys. */
export const PROGRESS_KEY = 'isrscope.progress/1';
export const ANSWERS_KEY = 'isrscope.answers/1';
export const SOLVED_KEY = 'isrscope.challenges/1';
export const GOALS_KEY = 'isrscope.goals/1';
/** A scenario's id follows. The text lists the last frame of each step that has been seen. */
export const STEPS_START = 'isrscope.steps/1/';
/** A talk's id follows. */
export const PLAYLIST_START = 'isrscope.playlist/1/';
