import type { FrameIndex } from '../../core/ids';
import type { handlers } from '../handlers';
import type { RunInfo } from './runs';

export type * from './comparison';
export type * from './runs';

/**
 * The messages between the page and the worker. The worker holds the models, the runs and the storage; the page
 * requests frames and never holds a whole run. Every request has an id and gets exactly one response with that id.
 * The request and response types derive from the table in handlers.ts.
 */

/** Raise this when a message changes its shape. A worker responds to any other version with `failed`. */
export const PROTOCOL_VERSION = 6;

/** The name of a worker that stores nothing and does not coordinate with other tabs. */
export const NO_STORE = 'memory';

type Handlers = typeof handlers;

/** A handler's second parameter; `unknown` if it has none. */
type ParamsOf<Handler> = Handler extends (context: never, params: infer Params) => unknown
  ? Params
  : never;

export type RequestType = keyof Handlers;

/** A request of the given type: its name and the parameters of its handler. */
export type RequestOf<Type extends RequestType> = {
  [Name in Type]: { readonly type: Name } & ParamsOf<Handlers[Name]>;
}[Type];

export type Request = RequestOf<RequestType>;

type WithOptionalRunId<Each> = Each extends { readonly runId: string }
  ? Omit<Each, 'runId'> & { readonly runId?: string }
  : Each;

/** A request as it is passed to a session, which fills in the id of its own run where none is given. */
export type SessionRequest = WithOptionalRunId<Request>;

/** The response to a request of the given type that succeeded. */
export type ResponseTo<Type extends RequestType> = Awaited<ReturnType<Handlers[Type]>>;

type OpeningType = {
  [Type in RequestType]: ResponseTo<Type> extends Opened ? Type : never;
}[RequestType];

/** A request that opens or changes a run, as it is passed to a session. */
export type OpeningRequest = WithOptionalRunId<RequestOf<OpeningType>>;

/** Any request can be answered with this instead. A request that fails changes nothing. */
export interface Failed {
  readonly type: 'failed';
  readonly failure: Failure;
}

export type WorkerResponse = ResponseTo<RequestType> | Failed;

/** A request as it is posted to the worker. */
export interface Envelope {
  readonly version: number;
  readonly id: number;
  readonly request: Request;
}

/** A response as it is posted to the page, or a notice. */
export type FromWorker =
  | { readonly version: number; readonly id: number; readonly response: WorkerResponse }
  | { readonly version: number; readonly id: null; readonly notice: Notice };

/** The state of an open run at one moment. */
export interface RunSnapshot {
  readonly run: RunInfo;
  /** Increases with every snapshot that a worker takes, so that the page can discard an outdated one. */
  readonly revision: number;
}

/**
 * The response to every request that opens or changes a run. Each such response adds one reference to the run, and
 * `closeRun` releases one. The run stays in memory, and keeps its Web Lock, until its last reference is released.
 */
export interface Opened extends RunSnapshot {
  readonly type: 'opened';
  readonly frame: FrameIndex;
  /** Something to show although the run has opened. */
  readonly warning?: Failure;
}

/** Another tab or session changed an open run, or this tab became its writer. */
export interface RunChanged extends RunSnapshot {
  readonly type: 'runChanged';
  /** The playhead of the tab that writes the run; null if the playhead should stay where it is. */
  readonly frame: FrameIndex | null;
}

/** The worker hit a bug. */
export interface Crashed {
  readonly type: 'crashed';
  /** The open run that the worker was working on; null if the failure concerns every session. */
  readonly runId: string | null;
  readonly failure: Failure;
  /** The run as a file, if it can still be exported. */
  readonly text: string | null;
}

/** How far a long task has come. */
export interface Progress {
  /** Names the task in a `cancel` request. */
  readonly task: number;
  /** What it does, as a message for the user. */
  readonly activity: string;
  /** From 0 to 1; null if unknown. */
  readonly share: number | null;
}

/** A message that the worker sends without a request. A null `progress` means that the long task has ended. */
export type Notice =
  RunChanged | Crashed | { readonly type: 'progress'; readonly progress: Progress | null };

/**
 * Why something could not be done. `field` names the input at fault (a path such as `steps[3].broker`), `reason`
 * says what is wrong with it, `advice` what to do.
 */
export interface Failure {
  readonly kind:
    'input' | 'not-found' | 'reader' | 'version' | 'storage' | 'limit' | 'cancelled' | 'bug';
  readonly field: string | null;
  readonly reason: string;
  readonly advice: string;
  /** For a file: the whole message with its line and column, shown in place of `field` and `reason`. */
  readonly sentence?: string;
  /** A stored run of the user that was too large to open unasked, or whose opening was cancelled. */
  readonly unopenedRunId?: string;
}
