import type { LaneLayout } from '../../layout';
import { middleOf } from '../../../../../ui/layout/geometry';
import type { KafkaLayout } from '../layout';
import { byRank, isNews, type Entry } from './entries';

/** Unscaled heights of rows: words above a line, beside a track in one line and in two, a sign or a count alone. */
export const ROW = { above: 24, beside: 15, tall: 28, bare: 11 };
/** How far a line lies under the middle of its row where words stand above it, unscaled. */
export const UNDER_WORDS = 6.8;

/** Something in a row of its own. */
export interface Row {
  readonly entry: Entry;
  /** Height of its line. */
  readonly y: number;
  readonly form: keyof typeof ROW;
}

/** The rows on one side of a lane, from the top. */
export interface Side {
  readonly lane: LaneLayout;
  readonly rows: readonly Row[];
  /** How many have no row, and where that is said. */
  readonly folded: number;
  readonly foldedY: number;
  /** Where the track of those who ask this broker ends. */
  readonly portY: number;
}

type Forms = ReadonlyMap<Entry, Row['form']>;

function worded({ route }: Entry): Row['form'] {
  return route.asked === null ? 'above' : 'beside';
}

/** The forms of those that fit into an unscaled height; if not all do, a row stays for the count. */
function fitting(all: readonly Entry[], height: number, phone: boolean): Forms {
  const crowded = all.reduce((sum, entry) => sum + ROW[worded(entry)], 0) > height;
  // The sign of a link that is held or cut says as much as its word.
  const wished = (entry: Entry): Row['form'] =>
    phone || (crowded && entry.kind === 'link' && entry.state.link.state !== 'open')
      ? 'bare'
      : worded(entry);
  const ranked = byRank(all);
  const forms = share(ranked, height, wished);
  // A phone counts in its line.
  return phone || forms.size === all.length ? forms : share(ranked, height - ROW.bare, wished);
}

/** Words give way before a link or news does: these get a bare row first, and what is left goes by rank. */
function share(
  ranked: readonly Entry[],
  height: number,
  wished: (entry: Entry) => Row['form'],
): Forms {
  const forms = new Map<Entry, Row['form']>();
  let left = height;
  const give = (entry: Entry, form: Row['form']): void => {
    const more = ROW[form] - (forms.has(entry) ? ROW.bare : 0);
    if (more > left) return;
    left -= more;
    forms.set(entry, form);
  };
  const news = ranked.filter(isNews);
  const links = ranked.filter(({ kind }) => kind === 'link');
  // Neither many links nor much news may crowd the other out.
  for (const entry of news.slice(0, 1).concat(links, news)) give(entry, 'bare');
  for (const entry of ranked) give(entry, wished(entry));
  return forms;
}

/** Stacks rows around a lane's middle. Tracks and the port lie towards the other lanes, so that few lines cross. */
export function sideOf(
  all: readonly Entry[],
  { lane, hasPort }: { lane: LaneLayout; hasPort: boolean },
  { scale: k, phone, lanes }: KafkaLayout,
): Side {
  const port = hasPort ? ROW.bare : 0;
  // Rows reach into the gaps between lanes, their lines do not.
  const height = lane.box.height / k + (phone ? 0 : 7) - port;
  const forms = fitting(all, height, phone);
  const folded = all.length - forms.size;
  const count = folded > 0 && !phone ? ROW.bare : 0;
  const tall = !phone && forms.size * ROW.tall + count <= height;
  const heightOf = (form: Row['form']): number => ROW[tall ? 'tall' : form];
  const down = lane.index < lanes.length / 2 ? 1 : -1;
  const whole = [...forms.values()].reduce((sum, form) => sum + heightOf(form), port + count);
  const place = (fromMiddle: number): number => middleOf(lane.box) + fromMiddle * k;
  let top = -whole / 2 + (down > 0 ? 0 : port);
  const rows: Row[] = [];
  for (const straight of [down > 0, down < 0]) {
    for (const entry of all) {
      const form = forms.get(entry);
      if (form === undefined || straight !== (entry.route.asked === null)) continue;
      const y = place(top + heightOf(form) / 2) + (form === 'above' ? UNDER_WORDS * k : 0);
      rows.push({ entry, y, form: tall && form === 'beside' ? 'tall' : form });
      top += heightOf(form);
    }
  }
  return {
    lane,
    rows,
    folded,
    foldedY: place(top + count / 2),
    portY: place((down * (whole - port)) / 2),
  };
}
