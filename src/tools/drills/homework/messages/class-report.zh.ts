import type { Translation } from '#i18n/messages';
import type { classReport as english } from './class-report';

export const classReport: Translation<typeof english> = {
  found: (links, students) => `找到 ${links} 个可用的链接和 ${students} 名学生。`,
  repeats: (count) => `${count} 个重复的链接不再计入。`,
  unused: (count) => `有 ${count} 处行或链接无法使用。`,
  pastedText: '粘贴的文本',
  noLinks: (file) => `${file}：没有提交链接。`,
  nameColumns: (file, titles, count) =>
    `${file}：姓名取自${titles}${count === 1 ? '列' : '这几列'}。`,
  noNameColumn: (file) =>
    `${file}：没有姓名列，所以不核对链接中的姓名。如需核对，请使用带“姓名”列的表格。`,
  ignoredLines: (lines) => `以下各行没有提交链接，已忽略：${lines}。`,
  line: (line) => `第 ${line} 行`,
  lineOfFile: (file, line) => `${file} 第 ${line} 行`,
  placeOf: (place, who) => `${place}（${who}）`,
  officeFile: '这是 Office 文件或 ZIP 压缩包。请把表格另存为 CSV，粘贴邮件或文档的文字，或先解压',

  cutShort: '链接不完整。请让学生重新发送完整的链接。',
  altered: '链接在复制之后被改动过。请让学生重新发送。',
  newer: '链接来自更新版本的 isrscope。请用该版本批改。',
  assignment: '这是布置作业的链接，不含解答。请让学生发送作业页面上的“要提交的链接”。',
  otherUrl: '这个网址不是提交链接。如果它被邮件过滤器改写过，请打开它，再粘贴跳转后的网址。',
  base64: '邮件的这一部分是 base64 编码，批改时无法读取。请在邮件程序中打开它，再粘贴其中的链接。',
  mailWithoutLink: '这封邮件没有可读取的链接。请查看附件，或向发件人索要链接。',
  rowWithoutLink: '这一行没有链接。请向学生索要；如果已通过其他途径收到，请粘贴进来。',

  different: (name) => `链接中的姓名不同：${name}。`,
  partial: (name) => `链接中的姓名只有部分相符：${name}。`,
  alsoFits: (names) => `链接中的姓名可能是指${names}。`,
  shared: (names) => `${names}提交了同一个链接。`,
  otherHomework: (title, usual) => `有一个链接属于${title}，而不是${usual}。`,
  severalLinks: (count) => `该学生提交了 ${count} 个链接，每项任务只计一次。`,
  unusableLink: '有一个链接无法使用。',
  notHandedIn: '没有提交。',
  notListed: '名单中没有这个姓名。',
  namesake: (id) => `另有一名学生同名。这一位是${id}。`,
  matchedByName: (file) => `${file}：没有姓名列，所以按链接中的姓名把它归给学生。`,
  copies: (places) => `请核对这些重复的链接是谁发的：${places}。`,
};
