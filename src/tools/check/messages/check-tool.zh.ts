import type { Translation } from '#i18n/messages';
import type { checkTool as english } from './check-tool';

export const checkTool: Translation<typeof english> = {
  title: '检查配置',
  invitation: '检查你的配置会不会丢数据',
  summary: '看看你自己的配置会不会丢数据。',
  action: '输入你的配置',
};
