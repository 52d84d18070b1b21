import { ORDER } from '#content/lost-order';
import type { Ms } from '#core/ids';
import { series } from '#i18n/words';
import type { FrameData } from '#worker/protocol/index';
import { plainRow, type Row, type Wording } from '../../drawing/parts';
import t from '#texts/essay';

/** The clients' cards as the shop and its warehouse. */
export function shopCards(orderedAtMs: Ms): Wording['card'] {
  return (content, { view }) => {
    if (content.name !== 'producer' && content.name !== 'consumer') return content;
    const shipped = view.clients?.consumers[0]?.records.map(({ value }) => value).join(' ');
    const [title, row] =
      content.name === 'producer'
        ? [t().shop, orderRow(view, orderedAtMs)]
        : [t().warehouse, plainRow('shipped', t().shipped, shipped)];
    const description = series([title, row.name.text, ...(row.value ? [row.value.text] : [])]);
    return { ...content, title, description, subtitle: null, rows: [row], priority: [row.key] };
  };
}

function orderRow({ clients, nowMs }: FrameData['view'], orderedAtMs: Ms): Row {
  const records = clients?.producers[0]?.records ?? [];
  const newest = records.some(({ value }) => value === ORDER) ? records.at(-1) : undefined;
  if (newest === undefined) return plainRow('order', t().noOrder);
  const { state, value } = newest;
  const name = t().order(value ?? '');
  // The shop never learns of a loss.
  if (state === 'acknowledged' || state === 'lost')
    return plainRow('order', name, t().saved, { tone: 'ok' });
  const seconds = value === ORDER ? Math.round((nowMs - orderedAtMs) / 1_000) : 0;
  return plainRow('order', name, seconds === 0 ? t().waiting : t().waitingFor(seconds), {
    tone: 'warn',
  });
}
