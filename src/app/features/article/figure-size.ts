import type { RunInfo } from '#worker/protocol/index';
import { phoneStageHeight, stageColumns } from '../../drawing/layout';

/** A figure is laid out for one of two sizes and then scaled, so the build and the browser draw the same picture. */
export type FigureForm = 'wide' | 'narrow';

/** Where the wide form is shown. The styles of the site's figures have the same width. */
export const WIDE_FIGURES = 'width >= 700px';

export type FigureRun = Pick<RunInfo, 'config' | 'internals' | 'partitions' | 'capabilities'>;

/** In a smaller figure, a record would have no room for its epoch. */
export function figureSize(run: FigureRun, form: FigureForm) {
  const { length } = run.config.brokers;
  return form === 'wide'
    ? { width: 880, height: 120 + 88 * Math.max(3, length), scale: 1, phone: false }
    : {
        width: 378,
        height: phoneStageHeight(length, run.internals, run) + 40 * length,
        phone: true,
      };
}

/** How many offsets a frame needs, so that it serves both forms. */
export function figureColumns(run: FigureRun): number {
  const columnsIn = (form: FigureForm): number =>
    stageColumns({ ...figureSize(run, form), brokers: run.config.brokers });
  return Math.max(columnsIn('wide'), columnsIn('narrow'));
}
