import { messages } from '#i18n/messages';

/** The page for instructors and authors. */
export const teach = messages('teach', {
  lead: 'Everything here works without an account or a server.',
  talks: 'Talks',
  talksSummary:
    'Present a ready-made talk of 5 to 45 minutes, with speaker notes, or put together your own.',
  talksAction: 'Choose a talk',
  handout: 'See a handout',
  video: 'Videos',
  videoSummary: 'Turn a lesson into a video with captions.',
  videoAction: 'Export a video',
  showcase: 'A video for your class: replication in one minute',
  showcaseVideo: 'Save video',
  showcaseTranscript: 'Save transcript',
  lesson: 'Lessons',
  lessonSummary: 'Copy a lesson, and change its steps and questions.',
  lessonAction: 'Edit a copy',
  embed: 'Embeds',
  embedSummary: 'Let a lesson play in your blog post or wiki.',
  embedAction: 'Get the HTML',
  lessonFor: (use: string) => `Lesson for: ${use}`,
});
