import { expect, test } from 'vitest';
import { ofKind } from '#worker/testing/of-kind';
import { clusterTargets } from '#app/drawing/cluster/layout/obstacles';
import { clusterPictureOf } from '#app/drawing/cluster/layout/testing/pictures';
import { intersects, textBox } from '#app/drawing/stage/layout/labels';
import { targetsIn } from '#app/drawing/stage/layout/places';
import { framesOf, pictureOf, type Size } from '#app/drawing/stage/layout/testing/pictures';
import { bottomOf, rightOf } from '#app/ui/layout/geometry';
import { scenarios } from '#content/catalogue';
import { CHAPTER_LESSONS } from '#content/chapter';
import { COURSE } from '#content/course/order';
import { defined } from '#core/testing/defined';
import { openTab } from '#worker/testing/worlds';
import { placeControl } from './invitation';

const SIZES: Size[] = [
  { width: 1280, height: 425 },
  { width: 1920, height: 780 },
  { width: 390, height: 560, phone: true },
];

test.each([...COURSE, ...CHAPTER_LESSONS.map(({ id }) => id)])(
  'each control of %s is on the stage, and covers nothing',
  async (scenarioId) => {
    const { run } = await openTab({ scenarios }).ask({ type: 'openScenario', scenarioId, at: 0 });
    const frames = await framesOf(scenarioId);
    expect(ofKind('scenario', run).invitations.length).toBeGreaterThan(0);
    for (const size of SIZES)
      for (const invitation of ofKind('scenario', run).invitations) {
        const moment = { before: null, frame: defined(frames[invitation.frame]), progress: 1 };
        const picture = moment.frame.cluster
          ? clusterPictureOf(moment, size)
          : pictureOf(moment, size);
        const targets =
          'grid' in picture
            ? clusterTargets(picture, picture.grid)
            : targetsIn(picture, picture.layout);
        const { box } = placeControl(invitation, targets);
        const where = `${invitation.sentence} at ${size.width}`;
        const { width, height } = targets.size;
        expect(
          Math.min(box.x, box.y, width - rightOf(box), height - bottomOf(box)),
          where,
        ).toBeGreaterThanOrEqual(0);
        const isOnWire =
          targets.links.some((link) => intersects({ ...link, width: 1, height: 1 }, box)) &&
          invitation.on.length === 2;
        const covered = [
          ...targets.rows.flatMap(({ head }) => head.texts),
          ...targets.cards.flatMap((card) => [
            ...card.heading,
            ...card.rows.flatMap((row) => row.texts),
          ]),
        ].filter((text) => intersects(textBox(text), box));
        expect(
          covered.map(({ text }) => text),
          where,
        ).toEqual([]);
        const bars = 'grid' in picture ? [] : picture.progress;
        expect(
          bars.filter((bar) => intersects(bar.box, box)),
          where,
        ).toEqual([]);
        // A wire's control takes the place of its sign.
        if (!isOnWire)
          expect(
            targets.obstacles.filter((each) => intersects(each, box)),
            where,
          ).toEqual([]);
      }
  },
);
