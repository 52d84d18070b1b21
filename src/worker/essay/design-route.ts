import { linkCode } from '#files/link-code';
import type { DesignRouteParams } from '../protocol/requests';
import type { RunContext } from '../runs/run-context';
import { sandboxFile } from './sandbox';
import { talkFile } from './talk';

/**
 * The URL hash that opens a design as a sandbox or a talk. It is a separate chunk, so that figures do not load the writers of
 * files.
 */
export async function designRoute(
  _context: RunContext,
  { target, link, design, day }: DesignRouteParams,
) {
  const hash =
    target === 'sandbox'
      ? `#/kafka/${await linkCode(sandboxFile(design))}`
      : `#/playlists/${await linkCode(await talkFile({ design, day }, link))}`;
  return { type: 'designRoute', hash } as const;
}
