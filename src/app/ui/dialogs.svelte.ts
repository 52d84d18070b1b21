import type { Failure } from '#analysis/reports/index';
import type { CommandType } from '#sim/core/command';
import type { ExportFormat } from '#documents/files/export-formats';

/** The result of an action that is too long for a toast. Each part is a sentence, and the list that it introduces. */
export interface Report {
  readonly title: string;
  readonly parts: readonly { readonly text: string; readonly items: readonly string[] }[];
}

export type DialogRequest =
  | { readonly kind: 'keys' }
  /** The legend of the page's stage. */
  | { readonly kind: 'marks' }
  /** Exports the talk that a URL would name by `talkId`, or else the open run. */
  | {
      readonly kind: 'export';
      readonly format?: ExportFormat | undefined;
      readonly talkId?: string;
    }
  | { readonly kind: 'embed' }
  /** Why a link was not made. */
  | ({ readonly kind: 'unsendable' } & Pick<Failure, 'reason'> & Required<Pick<Failure, 'mistake'>>)
  /** A link that the browser did not let the page copy. */
  | {
      readonly kind: 'link';
      readonly url: string;
      /** Set for a lesson with notes; null if they make it too large for a link. */
      readonly urlWithNotes?: string | null;
      readonly canEmbed: boolean;
    }
  | { readonly kind: 'compare' }
  /** The open run's configuration, from which another run can be started. */
  | { readonly kind: 'configuration' }
  /** The user's stored runs. */
  | { readonly kind: 'runs' }
  | ({ readonly kind: 'report' } & Report)
  /** A null `type` lists the commands. `values` fill the form, by field name. */
  | {
      readonly kind: 'command';
      readonly type: CommandType | null;
      readonly values: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'exercise'; readonly exerciseId: string }
  | { readonly kind: 'confirm-delete'; readonly runId: string };

/** The modal dialog that is open. There is at most one. */
export class Dialogs {
  current = $state.raw<DialogRequest | null>(null);

  readonly open = (dialog: DialogRequest): void => {
    this.current = dialog;
  };

  readonly close = (): void => {
    this.current = null;
  };
}
