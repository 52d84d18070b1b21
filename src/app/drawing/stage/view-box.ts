import type { Box, Size } from '../../ui/layout/geometry';
import { scaleIn } from './artboards/artboards';

/** The part of an artboard's plane that fills a room, with `view` as large as it can be in the middle. */
export function viewBoxOf(view: Box, room: Size): Box {
  const scale = scaleIn(room, view) || 1;
  const [width, height] = [room.width / scale, room.height / scale];
  return { x: view.x - (width - view.width) / 2, y: view.y - (height - view.height) / 2, width, height };
}
