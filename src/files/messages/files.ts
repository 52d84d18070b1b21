import { messages, type Value } from '#i18n/messages';

/** Why a file cannot be opened. Each cause completes `cannotOpen` or `cannotOpenAt`. */
export const files = messages('files', {
  cannotOpen: (name: Value, cause: Value) => `Cannot open ${name}: ${cause}.`,
  cannotOpenAt: (name: Value, line: Value, column: Value, cause: Value) =>
    `Cannot open ${name} (line ${line}, column ${column}): ${cause}.`,
  cannotOpenAtLine: (name: Value, line: Value, cause: Value) =>
    `Cannot open ${name} (line ${line}): ${cause}.`,
  causeInField: (field: Value, cause: Value) => `at “${field}”, ${cause}`,
  fieldMissing: (field: Value) => `the field “${field}” is missing`,
  pastedText: 'the pasted text',
  nothingChanged: 'Nothing was changed.',
  moreProblems: (count: Value) =>
    count === 1 ? 'One more problem follows.' : `${count} more problems follow.`,
  untitledRun: 'Untitled run',
  untitledPlaylist: 'Untitled talk',

  empty: 'it is empty',
  unreadable: 'it is a folder, or it can no longer be read',
  tooLarge: (mebibytes: Value) =>
    `it is larger than the limit of ${mebibytes} MiB. Choose a smaller file`,
  notText: 'it is not a text file. If it is an archive, unpack it first',
  unsupportedEncoding: (encoding: Value) => `it is encoded as ${encoding}. Save it as UTF-8`,
  invalidInEncoding: (encoding: Value) =>
    `these bytes are not valid ${encoding}. Save the file again as UTF-8`,
  unknownEncoding: 'this text is not in UTF-8, UTF-16 or Windows-1252. Save the file as UTF-8',
  unknownKind:
    'it is not an isrscope file. A lesson is Markdown with a ```run block. In JSON, a run has “commands”, a lesson has “steps”, and a talk has “items”',
  otherKind: (given: Value, expected: Value) => `the format is “${given}”, not “${expected}”`,
  newerFormat: (format: Value, known: Value) =>
    `“${format}” needs a newer version of isrscope. Update isrscope, or reload its page, and try again. This version reads ${known}`,
  damagedWork:
    'this saved work is incomplete or damaged. Copy the file again, or choose “Save all my work” again in the browser that it came from',

  endsEarly: 'the text ends too early. Check for a missing closing bracket',
  wrongQuotes: 'keys and strings need straight double quotes (")',
  unquotedText: (text: Value) =>
    `“${text}” is not valid JSON. Put keys and strings in double quotes`,
  invalidNumber: (text: Value) => `“${text}” is not a valid number`,
  keyExpected: (found: Value) => `a key in double quotes is expected instead of “${found}”`,
  valueExpected: (found: Value) => `a value is expected instead of “${found}”`,
  colonExpected: (found: Value) => `a colon is missing before “${found}”`,
  commaExpected: (found: Value) => `a comma or a closing bracket is missing before “${found}”`,
  textAfterEnd: (found: Value) => `“${found}” follows the last closing bracket`,
  unclosedComment: 'this comment has no closing */',
  unclosedString: 'this string has no closing quote on its line',
  invalidEscape: 'this string has an invalid escape sequence. Write a backslash as \\\\',
  controlCharacter: 'this string contains a control character. Write a tab as \\t',
  unexpected: (found: Value) => `“${found}” is not expected here`,
  nestedTooDeeply: (levels: Value) => `brackets are nested more than ${levels} levels deep`,
  duplicateKey: (key: Value, earlier: Value, line: Value) =>
    `the key “${key}” repeats “${earlier}” from line ${line}. Remove one of them`,

  unknownField: (known: Value) => `there is no such field. The fields here are ${known}`,
  misspelledField: (likely: Value) => `there is no such field. You may mean “${likely}”`,
  invalidKafkaVersion: 'must be a Kafka version from 0.10 on, such as 3.9',
  unknownChoice: (given: Value, known: Value) => `“${given}” is not one of ${known}`,
  misspelledChoice: (given: Value, likely: Value) =>
    `“${given}” is unknown. You may mean “${likely}”`,
  objectExpected: (example: Value) => `an object is expected. Write ${example}`,
  settingGivenTwice: (field: Value) =>
    `this setting is also given as “${field}”. Remove one of them`,
  replicationFactorAdvice:
    'there is no such field. Every broker has a replica, so write "brokers": 3, or list fewer replicas as in "kafka": {"replicas": [1, 2]}',
  partitionsAdvice:
    'this setting belongs to a topic, as in "kafka": {"topics": [{"name": "orders", "partitions": 3}]}',
  fieldAdvice: (example: Value) => `this setting is written as in "kafka": {${example}}`,
  commandAdvice: (example: Value) => `this setting is changed by a command, such as ${example}`,
  clientSettingAdvice: (list: Value, setting: Value) =>
    `this setting belongs to a client, as in "clients": {"${list}": [{"client": "app", "config": {"${setting}": …}}]}`,
  settingNotModelled: (modelled: Value) =>
    `the simulator does not model this setting. Remove it. The broker settings that it models are ${modelled}`,
  acksAdvice:
    'there is no such field. Write acks in each produce command, as in {"type": "produce", "acks": 1, "values": ["a"]}',
  unquotedRecordValue: 'a record value must be a string in double quotes, or null',
});
