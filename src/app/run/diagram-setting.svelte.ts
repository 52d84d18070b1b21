import type { Display, Diagram } from '../ui/routes/route';
import type { Session } from './session.svelte';

/** The zoom levels of the space-time diagram, in unscaled px per frame. */
const FRAME_SIZES = [8, 14, 22, 32, 44, 60, 84] as const;

/** Whether a run is drawn as the stage or as a space-time diagram, and the diagram's zoom. */
export class DiagramSetting {
  current = $state<Diagram>('stage');
  private zoomLevel = $state(4);
  readonly frameSize: number = $derived(FRAME_SIZES[this.zoomLevel] ?? 44);

  constructor(private readonly session: Session) {}

  /** The diagram and the partition, which a link to this picture needs besides the frame. */
  get display(): Display {
    return { view: this.current, partition: this.session.partition };
  }

  readonly toggle = (): void => {
    this.current = this.current === 'stage' ? 'space-time' : 'stage';
  };

  /** Whether there is another zoom level in this direction: 1 is in, and -1 is out. */
  canZoom(by: -1 | 1): boolean {
    return FRAME_SIZES[this.zoomLevel + by] !== undefined;
  }

  zoom(by: -1 | 1): void {
    if (this.canZoom(by)) this.zoomLevel += by;
  }
}
