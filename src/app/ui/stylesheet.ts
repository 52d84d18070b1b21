/** The page's styles as one text that needs nothing else: the fonts are in it as data. Throws when one cannot be read. */
export function stylesheetText(): Promise<string> {
  return textOfRules(() => true);
}

/** Only the fonts of {@link stylesheetText}. */
export function embeddedFonts(): Promise<string> {
  return textOfRules((rule) => rule instanceof CSSFontFaceRule);
}

async function textOfRules(isWanted: (rule: CSSRule) => boolean): Promise<string> {
  const rules = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules]
      .filter(isWanted)
      .map((rule) => ruleText(rule, sheet.href ?? document.baseURI)),
  );
  // A prerendered page's stylesheet repeats some of the application's rules. Of equal rules, only the last has an effect.
  const lastToFirst = new Set((await Promise.all(rules)).reverse());
  return [...lastToFirst].reverse().join('\n');
}

async function ruleText(rule: CSSRule, base: string): Promise<string> {
  if (!(rule instanceof CSSFontFaceRule)) return rule.cssText;
  const [whole, address] =
    /url\(["']?([^"')]+)["']?\)/.exec(rule.style.getPropertyValue('src')) ?? [];
  if (whole === undefined || address === undefined) return rule.cssText;
  return rule.cssText.replace(whole, `url("${await asData(new URL(address, base))}")`);
}

/** A file of the page as a data: address. */
async function asData(url: URL): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url.pathname} could not be read`);
  const blob = await response.blob();
  return await new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => {
      resolve(typeof reader.result === 'string' ? reader.result : '');
    };
    reader.onerror = () => {
      reject(new Error(`${url.pathname} could not be read`));
    };
    reader.readAsDataURL(blob);
  });
}
