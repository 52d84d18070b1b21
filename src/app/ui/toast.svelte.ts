/** A button that a toast shows beside its text. */
export interface ToastAction {
  readonly label: string;
  readonly run: () => void;
}

/** A short message that needs no response. A new message replaces the previous one. */
export class Toast {
  text = $state<string | null>(null);
  action = $state.raw<ToastAction | null>(null);

  readonly show = (text: string, action: ToastAction | null = null): void => {
    this.text = text;
    this.action = action;
  };

  readonly dismiss = (): void => {
    this.text = null;
  };
}
