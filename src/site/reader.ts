/** Asks the simulator what the site's pages show, with the requests that the player sends. */
import { figureColumns } from '../app/features/article/figure-size';
import type { Moment } from '../app/run/moment';
import { sendRequest, type Simulator } from '../app/run/simulator';
import { exercises } from '../content/exercises';
import { loadLanguageAndLessons } from '../content/load-language';
import { scenarioLoaders } from '../content/scenario-loaders';
import { readChosenFrom, type Language } from '../i18n/messages';
import { TRY_LABEL } from '../input/try-position';
import { gradeQuestions } from '../lessons/grading';
import type {
  QuestionInfo,
  Request,
  RequestType,
  RunInfo,
  StepInfo,
  TryChart,
  TryItInfo,
} from '../worker/protocol';
import { Simulation } from '../worker/simulation';
import { MemoryKeyValue } from '../worker/storage/memory-key-value';
import { OnlyTab } from '../worker/tabs/tabs';

export interface ArticleStep extends StepInfo {
  readonly moment: Moment;
  /** The frame of the step before, from which the figure plays; null if nothing happens in between. */
  readonly from: number | null;
  /** Those that this step answers. */
  readonly questions: readonly QuestionInfo[];
}

export interface ArticleTry {
  readonly run: RunInfo;
  readonly info: TryItInfo;
  readonly moment: Moment;
  readonly chart: TryChart;
  readonly explanation: string;
}

export interface ArticleContent {
  readonly run: RunInfo;
  readonly steps: readonly ArticleStep[];
  readonly tryIt: ArticleTry | null;
}

export class Reader {
  private readonly simulator: Simulator;
  /** A chart has no words, so it serves every language. */
  private readonly charts = new Map<string, TryChart>();

  constructor() {
    let ids = 0;
    const simulation = new Simulation({
      scenarios: scenarioLoaders,
      exercises,
      grade: gradeQuestions,
      openStore: () => Promise.resolve(new MemoryKeyValue()),
      tabs: new OnlyTab(),
      notify: () => undefined,
      newId: () => String((ids += 1)),
    });
    this.simulator = {
      ask: (request) => simulation.handle(request),
      onNotice: () => () => undefined,
    };
  }

  /** Rejects if the request fails, which fails the build. */
  ask<Type extends RequestType>(request: Request & { type: Type }) {
    return sendRequest<Type>(this.simulator, request);
  }

  /** The components and the simulator share this thread, and so one language. */
  async choose(language: Language): Promise<void> {
    const chosen = await loadLanguageAndLessons(language);
    readChosenFrom(() => chosen);
    await this.ask({ type: 'language', language });
  }

  async article(scenarioId: string): Promise<ArticleContent> {
    const { run } = await this.ask({ type: 'openScenario', scenarioId, at: 0 });
    const steps: ArticleStep[] = [];
    for (const step of run.beats) {
      const before = steps.at(-1);
      steps.push({
        ...step,
        moment: await this.momentAt(run, step.frame),
        from: before !== undefined && before.frame < step.frame ? before.frame : null,
        questions: run.questions.filter(
          (question) => question.step > (before?.step ?? 0) && question.step <= step.step,
        ),
      });
    }
    await this.ask({ type: 'closeRun', runId: run.runId });
    return { run, steps, tryIt: run.hasTryIt ? await this.tryIt(scenarioId) : null };
  }

  private async tryIt(scenarioId: string): Promise<ArticleTry | null> {
    const { run, frame } = await this.ask({ type: 'openScenario', scenarioId, at: TRY_LABEL });
    const { tryIt: info } = run;
    if (info === null) return null;
    const moment = await this.momentAt(run, frame);
    await this.ask({ type: 'closeRun', runId: run.runId });
    let chart = this.charts.get(scenarioId);
    while (chart?.isComplete !== true)
      ({ chart } = await this.ask({ type: 'tryChart', scenarioId, option: info.option }));
    this.charts.set(scenarioId, chart);
    const caption = run.beats.find((step) => step.frame === frame)?.text ?? '';
    const explanation = caption.replace(info.result.headline, '').trim();
    return { run, info, moment, chart, explanation };
  }

  private async momentAt(run: RunInfo, index: number): Promise<Moment> {
    const range = { from: index, to: index + 1, columns: figureColumns(run) };
    const [frame] = (await this.ask({ type: 'frames', runId: run.runId, ...range })).frames;
    if (frame === undefined) throw new Error(`${run.title} has no frame ${index}.`);
    return { before: null, frame, progress: 1 };
  }
}
