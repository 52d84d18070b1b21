import type { Translation } from '../../../i18n/messages';
import type { routes as english } from './routes';

export const routes: Translation<typeof english> = {
  cannotBeDecoded: (text) => `“${text}”无法解码`,
  isMoreThanModel: (value) => `“${value}”多于模型、场景和帧三项`,
  isNotAName: (model) => `“${model}”不是名称`,
  isNotAFrame: (at) => `“${at}”不是帧号`,
  whatEachKipChanged: '每个 KIP 改变了什么',
  questions: '问答',
  checkedAgainst: '核对依据',
  rules: '规则',
  playlists: '播放列表',
  glossary: '词汇表',
  transcript: '文字稿',
  library: '场景',
};
