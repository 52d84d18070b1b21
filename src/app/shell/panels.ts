import type { Component } from 'svelte';
import ConfigTab from '../features/configuration/ConfigTab.svelte';
import MetricsPanel from '../features/metrics/MetricsPanel.svelte';
import NotesPanel from '../features/notes/NotesPanel.svelte';
import LogsPanel from '../features/replica-logs/LogsPanel.svelte';
import replicaLogs from '#texts/replica-logs';
import WhyTab from '../features/why/WhyTab.svelte';
import type { DetailLevel } from '../run/detail.svelte';
import type { PanelProps } from '../run/panel-props';
import t from '#texts/shell';

interface Panel<Id extends string = string> {
  readonly id: Id;
  /** A function, so that the title follows the language. */
  readonly title: () => string;
  readonly component: Component<PanelProps> | Component;
  /** The tab of which it is a folded part. Without this, it has a tab of its own. */
  readonly foldedIn?: Id;
  /** Whether it needs an open partition in a run with several. */
  readonly isOfOnePartition?: true;
  /** Whether the Basic level leaves it out. */
  readonly isInternal?: true;
}

/** The inspector's panels, in order. */
const PANELS = [
  { id: 'why', title: () => t().whyTab, component: WhyTab },
  { id: 'notes', title: () => t().notesTab, component: NotesPanel, foldedIn: 'why' },
  { id: 'logs', title: () => replicaLogs().tab, component: LogsPanel, isOfOnePartition: true },
  { id: 'metrics', title: () => t().metricsTab, component: MetricsPanel },
  { id: 'config', title: () => t().configTab, component: ConfigTab },
] as const satisfies readonly Panel[];

export type PanelId = (typeof PANELS)[number]['id'];

export function panelsFor(level: DetailLevel): readonly Panel<PanelId>[] {
  return PANELS.filter((panel: Panel) => level === 'internals' || panel.isInternal !== true);
}
