import { messages, type Value } from '#i18n/messages';

/** The pages for talks and playlists, and the errors of a playlist that cannot be read or presented. */
export const playlist = messages('playlist', {
  talksHeading: 'Ready-made talks',
  talkName: (minutes: Value) => `${minutes}-minute talk`,
  presentTalk: (minutes: Value) => `Present the ${minutes}-minute talk`,
  copyAndEdit: 'Copy and edit',
  copyTitle: (title: Value) => `${title} (copy)`,
  notesHint: 'While presenting, press O to open the presenter window with these notes.',
  length: (steps: Value, minutes: Value) =>
    `${steps} ${steps === 1 ? 'step' : 'steps'}, about ${minutes} min`,
  noSteps: 'No steps',

  addSteps: 'Add steps',
  scenario: 'Scenario',
  stepWithQuestion: (step: Value) => `${step} (with a question)`,
  addSelected: 'Add selected steps',
  addAll: (count: Value) => `Add all ${count}`,
  remainingCapacity: (count: Value) => `The talk has room for ${count} more.`,

  addSlide: 'Add a slide',
  titleSlide: 'Title slide',
  sectionSlide: 'Section slide',
  summarySlide: 'Summary slide',
  newSectionHeading: 'New section',
  newSummaryHeading: 'Summary',
  headingLabel: (number: Value) => `Heading of slide ${number}`,
  headingField: 'Heading',
  textField: 'Text',
  noteField: 'Note',
  textLabel: (number: Value) => `Text of slide ${number}`,
  textPlaceholder: (lines: Value) => `Text under the heading, up to ${lines} lines.`,
  pointsPlaceholder: (lines: Value) => `Up to ${lines} points, one on each line.`,
  preview: 'Preview',
  moreFields: 'Picture, code and link',
  pictureLabel: (number: Value) => `Picture of slide ${number}`,
  addPicture: 'Add a picture…',
  replacePicture: 'Replace the picture…',
  removePicture: 'Remove the picture',
  pictureHint: (size: Value) =>
    `PNG, JPEG or WebP, which is scaled down to fit, or a GIF or SVG up to ${size} MiB`,
  pictureRejected: (name: Value, reason: Value) => `“${name}” was not added: ${reason}.`,
  noRoomForPicture:
    'the talk would be too large for a file. Remove another picture, or use smaller ones',
  descriptionField: 'Description of the picture',
  descriptionLabel: (number: Value) => `Description of the picture of slide ${number}`,
  descriptionPlaceholder: 'What the picture shows, for screen readers.',
  codeField: 'Code',
  codeLabel: (number: Value) => `Code of slide ${number}`,
  codePlaceholder: (lines: Value) => `Up to ${lines} lines.`,
  codeTooLong: (limit: Value) =>
    `The code can have at most ${limit} characters. Split it over two slides.`,
  linkField: 'Link',
  slideLinkLabel: (number: Value) => `Link of slide ${number}`,
  linkPlaceholder: 'https://… or #/drills, shown with a QR code.',
  slideLinkTooLong: (limit: Value) =>
    `A link with more than ${limit} characters is too long for its QR code. Use a shorter link.`,
  localLink: (number: Value) =>
    `Phones cannot open the QR code on slide ${number}, because its link works only on this computer. Present from, or link to, a copy of isrscope that your audience can reach.`,
  slideNotePlaceholder: 'Speaker note.',
  slideRemoved: (heading: Value) => `The slide “${heading}” was removed.`,
  fixSlideFirst: (number: Value, problem: Value) =>
    `Slide ${number} cannot be presented: ${problem}.`,
  handout: 'Handout',

  tooLargeForFile: (count: Value, size: Value) =>
    `A talk file can carry at most ${count} of your own lessons and ${size} MiB.`,
  tooLargeForLink: (size: Value) =>
    `This talk is too large for a link, which can carry ${size} MiB.`,
  sendFile: 'Save it as a file, and send that instead.',
  saved: 'Saved in this browser',
  saving: 'Saving…',
  unsaved: 'Not saved in this browser',
  splitPlaylist: 'Split this talk into two.',
  longLinkWarning: 'Some apps truncate links this long, so a file is safer.',
  linkCopied: 'The link to this talk was copied.',
  copyLinkManually: 'Copy the link below.',
  allPlaylists: '‹ All talks',
  title: 'Title',
  saveFailed:
    'This change could not be saved, because the browser’s storage is full or disabled. Save the talk as a file.',
  copyLink: 'Copy the link',
  saveAsFile: 'Save as a file',
  confirmDelete: 'Delete permanently',
  cancelDelete: 'Keep it',
  askToDelete: 'Delete…',
  linkLabel: 'Link to this talk',

  item: (number: Value, step: Value) => `${number}, ${step}`,
  moveUp: (item: Value) => `Move ${item} up`,
  moveDown: (item: Value) => `Move ${item} down`,
  remove: (item: Value) => `Remove ${item}`,
  itemRemoved: (step: Value) => `The step “${step}” was removed.`,
  undoRemoval: 'Undo',
  undoRemovalOf: (step: Value) => `Undo the removal of “${step}”`,
  presentFrom: (item: Value) => `Present from ${item}`,
  presentFromHere: 'Present from here',
  noteLabel: (item: Value) => `Note for ${item}`,
  notePlaceholder: 'Speaker note. Leave it empty to use the step’s caption.',
  emptyPlaylist: 'This talk has no steps yet. Add some below.',

  newTitle: (number: Value) => `Talk ${number}`,
  loading: 'Loading…',
  notFound: (id: Value) =>
    `This browser has no talk “${id}”. It was deleted, or it was created in another browser.`,
  ownHeading: 'My talks',
  introduction:
    'A talk is a sequence of steps from any scenarios, with your own slides and speaker notes. Talks are stored only in this browser, which may delete them. Safari does so after seven days without a visit. Save yours as a file before a talk.',
  unreadable: (name: Value, problem: Value) =>
    `${name} cannot be read. ${problem}. It has not been changed.`,
  delete: 'Delete',
  noPlaylists: 'You have no talks yet.',
  newPlaylist: 'New talk',
  openFile: 'Open a talk file',

  present: 'Present',
  addStepFirst: 'Add a step from a lesson to present your talk.',
  fixStepFirst: (number: Value, problem: Value) =>
    `Step ${number} cannot be presented: ${problem}.`,
  linkInvalid: (problem: Value) =>
    `The talk in this link cannot be opened. ${problem}. Ask for the link again, or for a file.`,
  ownPlaylistsLink: 'Go to my talks',
  fromLink: 'This talk came from a link and is not saved in this browser.',
  saveInBrowser: 'Save in this browser',

  problem: (field: Value, reason: Value) => `${field}: ${reason}`,
  decisionSlide: 'Decision slide',
  decisionNeedsSteps:
    'Write one choice on each line, and put one step for each choice right after this slide.',
});
