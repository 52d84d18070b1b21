/** The three parts together: a keyframe becomes content, which an artboard turns into marks. */
import { shareUnchanged } from '../../ui/layout/structural-sharing';
import type { Artboard } from './artboards/artboards';
import { clusterPicture } from './artboards/cluster';
import { partitionPicture, slotsOn } from './artboards/partition';
import type { ControlNeeds, Picture } from './artboards/picture';
import type { Attention } from './content/attention';
import { clusterContentOf } from './content/cluster';
import { contentOf } from './content/partition';
import { remembering, type Keyframe } from './motion/keyframe';

export function pictureOf(keyframe: Keyframe, art: Artboard, attention: Attention = {}, needs: ControlNeeds | null = null): Picture {
  const { cluster, view } = keyframe.frame;
  return cluster === undefined
    ? partitionPicture(contentOf(keyframe, slotsOn(art, view.brokers.length, needs), attention), art, needs)
    : clusterPicture(clusterContentOf(keyframe, attention), art, needs);
}

/** Gives the picture at the end of a phase. A mark that has not changed stays the same object, so its nodes are not touched. */
export function picturesOn(art: Artboard, attention: Attention = {}, needs: ControlNeeds | null = null) {
  const keep = shareUnchanged();
  return remembering((keyframe): Picture => {
    const picture = pictureOf(keyframe, art, attention, needs);
    const byKey = keep('marks', Object.fromEntries(picture.marks.map((mark) => [mark.key, mark])));
    return { ...picture, marks: Object.values(byKey) };
  });
}
