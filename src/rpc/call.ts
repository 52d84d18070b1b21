/** Declares one call of a worker. A worker's interface is a table of these, by name. */
export interface Call<Params, Result, Progress = never> {
  readonly params: Params;
  readonly result: Result;
  readonly progress: Progress;
}
