import { crash, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [[crash(4)], [[crash(3)], 'orders-0']];
