import { readSaved, writeSaved } from '../../ui/local-storage';

const KEY = 'isrscope.visited';

/** The first-visit strip and the guided tour. */
export class Onboarding {
  /** The strip with the play button is shown until the first key press or click. */
  firstVisit = $state(readSaved(KEY) === null);
  /** The index of the tour step on screen, or null. The tour only ever starts on request. */
  tourStep = $state<number | null>(null);

  readonly endFirstVisit = (): void => {
    if (!this.firstVisit) return;
    this.firstVisit = false;
    writeSaved(KEY, 'yes');
  };

  readonly startTour = (): void => {
    this.tourStep = 0;
  };
}
