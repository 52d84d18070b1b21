import { findSettings, type Finding } from '../../../check/settings-text/findings';
import { decodeText } from '../../../files/decode';
import { FileError } from '../../../files/file-error';
import { checkSettings as t } from './messages/check-settings';

/** The text is read on the page's thread, which a whole log would block. */
const TEXT_MB_MAX = 4;
const TEXT_BYTES_MAX = TEXT_MB_MAX * 1024 * 1024;

/** All that is kept of a file or a pasted text. */
export interface SettingsSource {
  readonly findings: readonly Finding[];
  /** Why it could not be read. */
  readonly error: string | null;
}

export function readPasted(text: string): SettingsSource {
  if (text.length > TEXT_BYTES_MAX) return { findings: [], error: t().textTooLong(TEXT_MB_MAX) };
  return { findings: findSettings(text), error: null };
}

export async function readSettingsFile(file: File): Promise<SettingsSource> {
  const { name } = file;
  if (file.size > TEXT_BYTES_MAX)
    return { findings: [], error: t().fileTooLarge(name, TEXT_MB_MAX) };
  try {
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    return { findings: findSettings(text, name), error: null };
  } catch (error) {
    if (error instanceof FileError) return { findings: [], error: error.sentence(name) };
    if (error instanceof DOMException) return { findings: [], error: t().fileUnreadable(name) };
    throw error;
  }
}
