import type { Component } from 'svelte';
import type { RunInfo } from '../../worker/protocol';
import ClientPanel from '../features/client-view/ClientPanel.svelte';
import ConfigTab from '../features/configuration/ConfigTab.svelte';
import EventsPanel from '../features/events/EventsPanel.svelte';
import MetricsPanel from '../features/metrics/MetricsPanel.svelte';
import NotesPanel from '../features/notes/NotesPanel.svelte';
import NextPanel from '../features/upcoming/NextPanel.svelte';
import WhyTab from '../features/why/WhyTab.svelte';
import type { PanelProps } from '../run/panel-props';
import { side as t } from './messages/side';

interface Panel<Id extends string = string> {
  readonly id: Id;
  /** A function, so that the title follows the language. */
  readonly title: () => string;
  readonly component: Component<PanelProps> | Component;
  /** Whether a run has this panel. Without it, every run does. */
  readonly appliesTo?: (run: RunInfo) => boolean;
}

/** The tabs of the side panel, in order. An embed shows the first one. */
const PANELS = [
  { id: 'why', title: () => t().Why, component: WhyTab },
  { id: 'next', title: () => t().Next, component: NextPanel },
  { id: 'events', title: () => t().Events, component: EventsPanel },
  { id: 'metrics', title: () => t().Metrics, component: MetricsPanel },
  { id: 'client', title: () => t().Client, component: ClientPanel },
  { id: 'config', title: () => t().Config, component: ConfigTab },
  { id: 'notes', title: () => t().Notes, component: NotesPanel },
] as const satisfies readonly Panel[];

export type PanelId = (typeof PANELS)[number]['id'];

export function panelsFor(run: RunInfo): readonly Panel<PanelId>[] {
  return PANELS.filter((panel: Panel) => panel.appliesTo?.(run) ?? true);
}
