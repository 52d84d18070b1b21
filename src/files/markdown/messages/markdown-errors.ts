import { messages, type Value } from '#i18n/messages';

/** Why a lesson in Markdown cannot be opened. Each follows the file's name and the line. */
export const markdownErrors = messages('markdown-errors', {
  openFrontMatter:
    'the settings that begin here never end. Add a line with --- after the last of them',
  openFence: (fence: Value) =>
    `this block never ends. Add a line with ${fence} after its last line`,
  unnamedBlock:
    'this block has no name. For commands, write ```run, and for a question, ```predict',
  secondBlock: (name: Value) => `a lesson can have only one “${name}” block. Remove one of them`,
  secondTakeaway: 'a lesson can have only one takeaway. Join them, or make one a caption',
  secondPrediction: 'a step can have only one prediction. Start another step with a heading',
  noCommands:
    'the lesson has no commands. Write a heading, and under it a ```run block with a line such as “produce a”',
  needsHeading: 'this line is about a step. Put a heading such as “## First write” above its block',
  textWithoutStep:
    'a heading with {-} is no step, so it cannot have a caption. Remove the {-} or the text',
  settingInCaption:
    'this looks like a setting. Settings stand at the very top of the file, between two lines with ---',
  htmlComment:
    'a lesson shows HTML as text, so the commands in this comment would run. Remove them, or put # before each',
  longHeading: (most: Value) =>
    `a heading can have at most ${most} characters. Move the rest into the caption below it`,
  lineExpected: 'each item here is one line, as in “goal: leader=2”',
  semicolon:
    'each command needs a line of its own. If the semicolon belongs to a value, put that in quotes',
  hashInWord: 'a comment needs a space after “#”, and a value with “#” needs quotes',
  noEqualsSign: (name: Value) => `“${name}” needs “=” before its value, as in “${name}=…”`,
  tooManyCommands: (most: Value) => `a lesson can have at most ${most} commands. Split it in two`,
  tooManyLines: (most: Value) => `a lesson can have at most ${most} lines. Split it in two`,
  longText: (most: Value) =>
    `this text has more than ${most} characters. Shorten it, or spread it over several steps`,
  longLine: (most: Value) => `this line has more than ${most} characters. Shorten it`,

  notYaml:
    'a line such as “name: value” is expected here. Indent the lines of one list or group equally, and put a value with a colon in quotes',
  inRunBlock: (example: Value) =>
    `this setting is given by a command. In a run block, write “${example}”`,
  inFrontMatter: (example: Value) => `this setting is written as “${example}”`,
  tooFewBrokers: (count: Value) =>
    `${count} replicas need as many brokers. Write “brokers: ${count}”`,
  settingBesideConfig: '“config” has the whole configuration, so move this setting into it',
  baseOfOtherModel: 'this base belongs to another model. Remove “model” or “base”',

  commandUnknown: (name: Value, advice: Value) => `“${name}” is not a command. ${advice}`,
  optionUnknown: (name: Value, advice: Value) => `this line takes no “${name}=”. ${advice}`,
  choiceUnknown: (name: Value, advice: Value) => `“${name}” is not known here. ${advice}`,
  settingUnknown: (name: Value, advice: Value) =>
    `“${name}” is not a setting that the simulator has. ${advice}`,
  fieldUnknown: (name: Value, advice: Value) => `there is no “${name}” here. ${advice}`,
  blockUnknown: (name: Value, advice: Value) => `a lesson has no “${name}” block. ${advice}`,
  mayMean: (name: Value) => `You may mean “${name}”`,
  chooseFrom: (names: Value) => `Choose one of ${names}`,
  removeIt: 'Remove it',

  missingWord: (usage: Value) => `this line is incomplete. Write “${usage}”`,
  missingChoice: (start: Value, names: Value) =>
    `one of these is expected after “${start}”: ${names}`,
  extraWord: (word: Value, usage: Value) => `“${word}” is not expected here. Write “${usage}”`,
  noValue: (name: Value) => `“${name}=” has no value. Write one after it`,
  noName: '“=” needs a name before it, as in “acks=1”',
  openQuote: 'a quote on this line is never closed',
  notABroker: (word: Value) =>
    `“${word}” is not a broker. Write the broker’s number. Broker 1 leads at the start`,
  noUnit: (number: Value) => `the time needs a unit. Write “${number}s” or “${number}ms”`,
  waitFor: 'to wait for an event, write “wait until”, as in “wait until leaderChange”',
  givenTwice: (name: Value) => `“${name}” is given twice. Remove one of them`,
  needsOneValue: (name: Value) => `“${name}” takes one value. Put a text with a comma in quotes`,
  needsPart: (name: Value, example: Value) =>
    `“${name}” has several parts, so name one, as in “${example}”`,
  hasNoParts: (name: Value) => `“${name}” has no parts, so “=” must follow it`,

  predictionWithoutCommand:
    'a prediction is asked before a command, so its step needs a ```run block',
  noQuestion: 'a prediction begins with its question, on the line below ```predict',
  tooFewChoices: 'a prediction needs at least two choices, each on a line that begins with “- ”',
  noAnswer:
    'a choice is only an answer, such as “- 2” or “- a, b”. Any feedback follows a colon, as in “- 2: The leader waits”',
  notBrokers: (answer: Value) =>
    `“${answer}” is not a list of brokers. Write them as in “- 2, 3”, and any feedback after a colon`,
  unknownCause:
    '“varies” takes a setting, or words such as “length of pause 1”, “start of crash 1” or “count of produce”',
  noSuchCommand: (start: Value) => `none of the Try it’s commands begins with “${start}”`,
});
