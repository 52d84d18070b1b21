import type { Translation } from '#i18n/messages';
import type { gradePage as english } from './grade-page';

export const gradePage: Translation<typeof english> = {
  intro:
    '粘贴学生的链接或邮件，或把文件（例如表单导出的 CSV）拖到这里。所有内容都只留在这个浏览器里。',
  links: '全班的链接',
  grade: '批改',
  chooseFiles: '选择文件…',
  clear: '清空',
  removeFile: (name) => `移除 ${name}`,
  tooLarge: (name) => `无法打开 ${name}：文件超过 20 MB。请拆分成较小的文件。`,
  unreadable: (name) => `无法打开 ${name}。如果它是文件夹，请选择其中的文件。`,
  mailLimits:
    '批改时无法读取 base64 编码的邮件、附件、Outlook 的 .msg 文件，以及被邮件过滤器替换掉的链接。请自行打开它们，再粘贴链接。',
  understood: '读取结果',
  grades: '成绩',
  gradesOf: (title) => `${title}的成绩`,
  downloadByStudent: '下载此表',
  downloadByTask: '下载按任务分行的 CSV',
  listName: '名单中的姓名',
  linkName: '链接中的姓名',
  total: '总计',
  solvedBy: '解决人数',
  diagnosis: '诊断',
  repair: '修复',
  right: '正确：',
  wrong: '错误：',
  noAnswer: '未作答',
  legend:
    '诊断和修复都正确，演练才算解决。学生提交了多个链接时，每项任务取最好的结果。点击链接中的姓名可查看解答。',
  onlyDiagnosis: '诊断正确，但没有完成修复，或修复造成了损害。',
};
