/** Beside the controller, a ring for each broker whose session is expiring. */
import { bottomOf } from '../../../ui/layout/geometry';
import { silencesOf } from '#core/timeouts';
import { cards as t } from '../messages/cards';
import { stage } from '../messages/stage';
import { cardBox, type Backdrop } from './backdrop';
import { labelSize, type Label } from './labels';
import { seconds } from './replicas';

export function sessionRings(backdrop: Backdrop): readonly Label[] {
  const { view, layout, space, slots } = backdrop;
  if (!layout.hasThirdCard) return [];
  const card = cardBox('controller', backdrop);
  return silencesOf(view).flatMap(({ brokerId, elapsedMs, limitMs }) => {
    const [name, silence, limit] = [stage().broker(brokerId), seconds(elapsedMs), seconds(limitMs)];
    const tone = elapsedMs < limitMs ? 'warn' : 'bad';
    const time = t().secondsOf(silence, limit);
    const wordings = layout.stacked
      ? [[t().field(name, t().silent), time], [name]]
      : [[name, t().silent, time], [name]];
    const forms = wordings.map((texts): Label => {
      const lines = texts.map((text, index) => ({ text, tone, bold: index === 0 }) as const);
      const size = labelSize(lines, { padding: 4, hasRing: true });
      return {
        key: `session of ${brokerId}`,
        testId: 'session',
        box: {
          x: card.x,
          y: layout.stacked ? card.y - size.height - 4 : bottomOf(card) + 8,
          ...size,
        },
        lines,
        tone,
        look: 'note',
        ring: elapsedMs / limitMs,
        tooltip: t().noHeartbeat(name, silence, limit),
      };
    });
    return space.place(forms, { reach: 240, avoids: slots }) ?? [];
  });
}
