import type { RunInfo } from '../../../worker/protocol';
import { Moments } from '../../run/moments';
import type { Session } from '../../run/session.svelte';
import { presentationScale, PROJECTOR_STAGE } from '../present/layout/audience-view';
import { stageColumns } from '../../drawing/layout';

/** A slide's stage is that of a presentation, whatever the size of the window. */
export const SLIDE_STAGE = { ...PROJECTOR_STAGE, scale: presentationScale(PROJECTOR_STAGE) };

/** The frames of the open run, with as many offsets as a slide shows. */
export function slideMoments(session: Session, { config }: RunInfo): Moments {
  return new Moments(session, stageColumns({ ...SLIDE_STAGE, brokers: config.brokers }));
}
