import type { Translation } from '#i18n/messages';
import type { figureChoices as english } from './figure-choices';

export const figureChoices: Translation<typeof english> = {
  'copies-one': '只存一份',
  'copies-three': '存三份',
  'saved-leader': '马上说“已保存”',
  'saved-everyone': '等三个 broker 都有了',
  'repeats-stored': '来一单存一单',
  'repeats-recognized': '先查是否重复',
  'waiting-everyone': '坚持存满三份',
  'waiting-others': '不再等这个 follower',
  'minimum-one': '至少一个 broker',
  'minimum-two': '至少两个 broker',
  'minimum-three': '至少三个 broker',
  'election-unclean': '让落后的 broker 接任',
  'election-clean': '等另外两个回来',
  'list-leader': 'leader 自己决定',
  'list-controller': '须经 controller 同意',
  'truncation-watermark': '只留确知已提交的',
  'truncation-epochs': '先问新 leader',
};
