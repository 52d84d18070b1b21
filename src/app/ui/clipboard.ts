/** Copies a text; false if the browser denies it. */
export async function copyToClipboard(text: string): Promise<boolean> {
  if (!isSecureContext) return copyByCommand(text);
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** Plain HTTP has no Clipboard API, but browsers allow the copy command for a few seconds after a click. */
function copyByCommand(text: string): boolean {
  let isCopied = false;
  const fill = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.clipboardData?.setData('text/plain', text);
    isCopied = true;
  };
  document.addEventListener('copy', fill);
  // This is deprecated, but nothing else works on plain HTTP
  document.execCommand('copy');
  document.removeEventListener('copy', fill);
  return isCopied;
}
