import type { Translation } from '#i18n/messages';
import type { homework as english } from './homework';

export const homework: Translation<typeof english> = {
  setHeading: '布置作业',
  setText:
    '选择演练和挑战，把链接发给全班。每位学生会得到自己的演练变体（每次尝试都会更换），并提交一个链接。挑战对所有人都相同。',
  trust:
    '结论通过回放重新计算。尝试次数和提示次数由学生自行报告，而且有心的学生能从静态页面里读出答案。',
  title: '标题',
  drills: '演练',
  challenges: '教程中的挑战',
  drill: '演练',
  challenge: '挑战',
  classLink: '发给全班的链接',
  thisComputer:
    '这个链接只能在本机打开，学生无法使用。请把 isrscope 部署到学生能访问的 Web 服务器上，再在那里布置作业。',
  privateNetwork:
    '这个链接指向内网，只能在该网络内打开。如果学生在别处做作业，请在公开部署的 isrscope 上布置作业。',
  chooseTasks: '至少选择一项任务，才能得到链接。',
  copy: '复制链接',
  copied: '链接已复制。',
  notCopied: '浏览器不允许复制。请选中链接后自行复制。',
  gradeLink: '批改提交的链接',

  loading: '正在读取你的作业…',
  nameLabel: '你的姓名（与老师名单一致）',
  nameText:
    '它决定你的演练变体。作业按姓名分别保存：换一个姓名就要从头开始，换回原来的姓名即可找回。',
  begin: '开始',
  workingAs: (name) => `当前姓名：${name}。`,
  changeName: '更改姓名',
  notBegun: '未开始',
  begun: '已开始',
  diagnosedOnly: '未解决：诊断正确，但修复未通过',
  unknownTask: '此页面没有这项任务。请重新加载，或询问老师。',
  handIn: '要提交的链接',
  handInText: '其中包含你的姓名和每项任务的解答或最后一次尝试，所以请在完成后再复制。',
  unsaved: '这个浏览器没有保存你的作业。请在重新加载或关闭此标签页之前复制要提交的链接。',
  back: '返回作业',
  challengeCounts: '本课的挑战是你作业的一部分。',
  challengeSolved: '已解决。要提交的链接已包含它。',
  tooManyMoves: '这次尝试太长，无法提交。请选择“再试一次”。',

  checking: '正在回放…',
  yes: '✓ 已解决',
  no: '✗ 未解决',
  damaged: '已损坏：无法回放',
  'wrong-name': '姓名不符：是用另一个姓名完成的',
  answer: (answer) => `作答：${answer}`,
  noAnswer: '没有作答。',
  watch: '观看回放',
  allTasks: '全部任务',
};
