import type { Translation } from '../../../../i18n/messages';
import type { playlist as english } from './playlist';

export const playlist: Translation<typeof english> = {
  talksHeading: '现成的讲座',
  talkName: (minutes) => `${minutes} 分钟讲座`,
  presentTalk: (minutes) => `演示 ${minutes} 分钟讲座`,
  copyAndEdit: '复制并编辑',
  copyTitle: (title) => `${title}（副本）`,
  notesHint: '演示时按 O 键，可打开带有这些备注的讲者窗口。',
  length: (steps, minutes) => `${steps} 步，约 ${minutes} 分钟`,
  noSteps: '没有步骤',

  addSteps: '添加步骤',
  scenario: '场景',
  stepWithQuestion: (step) => `${step}（带提问）`,
  addSelected: '添加选中的步骤',
  addAll: (count) => `添加全部 ${count} 个`,
  remainingCapacity: (count) => `播放列表还能容纳 ${count} 步。`,

  lessonsTooLarge: (count) =>
    `播放列表的文件或链接最多只能携带 ${count} 节你自己的课程，且不超过 1 MiB。`,
  splitPlaylist: '请把该播放列表拆成两个。',
  longLinkWarning: '有些应用会截断这么长的链接，用文件更稳妥。',
  linkCopied: '已复制这个播放列表的链接。',
  copyLinkManually: '请复制下面的链接。',
  allPlaylists: '‹ 全部播放列表',
  title: '标题',
  saveFailed: '这次修改没能保存：浏览器的存储空间已满或被禁用。请把播放列表存为文件。',
  copyLink: '复制链接',
  saveAsFile: '存为文件',
  confirmDelete: '彻底删除',
  cancelDelete: '保留',
  askToDelete: '删除…',
  linkLabel: '这个播放列表的链接',

  item: (number, step) => `第 ${number} 项“${step}”`,
  moveUp: (item) => `上移${item}`,
  moveDown: (item) => `下移${item}`,
  remove: (item) => `移除${item}`,
  itemRemoved: (step) => `已移除步骤“${step}”。`,
  undoRemoval: '撤销',
  undoRemovalOf: (step) => `撤销移除“${step}”`,
  presentFrom: (item) => `从${item}开始演示`,
  presentFromHere: '从这里开始演示',
  noteLabel: (item) => `${item}的备注`,
  notePlaceholder: '讲者备注。留空则使用这一步的解说。',
  emptyPlaylist: '这个播放列表还没有步骤。请在下面添加。',

  newTitle: (number) => `播放列表 ${number}`,
  loading: '正在加载…',
  notFound: (id) => `这个浏览器里没有播放列表“${id}”：它已被删除，或是在另一个浏览器里创建的。`,
  ownHeading: '我的播放列表',
  introduction:
    '播放列表是取自任意场景的一串步骤，附有你的讲者备注。播放列表只保存在这个浏览器里，浏览器可能会删除它们（Safari 会在七天未访问后删除）。演讲前请先存为文件。',
  unreadable: (name, problem) => `无法读取 ${name}。${problem}。它会原样保留。`,
  delete: '删除',
  noPlaylists: '你还没有播放列表。',
  newPlaylist: '新建播放列表',
  openFile: '打开播放列表文件',

  present: '演示',
  addStepFirst: '请先给播放列表添加一个步骤。',
  fixStepFirst: (number, problem) => `第 ${number} 步无法演示：${problem}。`,
  linkInvalid: (problem) =>
    `无法打开这个链接里的播放列表。${problem}。请对方重新发送链接，或改发文件。`,
  ownPlaylistsLink: '前往我的播放列表',
  fromLink: '这个播放列表来自链接，没有保存在这个浏览器里。',
  saveInBrowser: '保存到这个浏览器',

  problem: (field, reason) => `${field}：${reason}`,
};
