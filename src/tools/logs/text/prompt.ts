/** The prompts of sh, zsh, Starship, PowerShell, cmd and Oh My Zsh, where a command follows. */
const PROMPT =
  /^(?:.{0,120}?[$#%\u276f✗] +|(?:PS )?[A-Z]:\\.{0,120}?> *|\u279c +\S+ +(?:git:\S+ )?)(?=[a-z./~$])/;
/** A comment, a percentage or a part of a command ends like a prompt too. */
const NO_PROMPT = /--|(?:^|\s)\d+% +$|^[\w.-]+ ?=|^[\w.-]+: .* # +$/;

/** The command after a line's prompt. Null if the line has no prompt. */
export function commandIn(text: string): string | null {
  const [prompt] = PROMPT.exec(text) ?? [];
  return prompt === undefined || NO_PROMPT.test(prompt) ? null : text.slice(prompt.length);
}
