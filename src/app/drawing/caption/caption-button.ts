/** A button that takes the place of the caption's Back or Next button. */
export interface CaptionButton {
  readonly label: string;
  readonly isPrimary?: boolean;
  readonly perform: () => void;
}
