import { parseBrowser } from "#app/_ui/text/parse-browser.ts";

/** `Firefox on Linux`, so that users recognize their browser. Unknown programs are shown with their first word. */
export function describeUserAgent(userAgent: string | null): string {
  if (userAgent === null || userAgent.trim() === "") return "unknown browser";
  const browser = parseBrowser(userAgent);
  if (browser !== null) return `${browser.name}${browser.on}`;
  return userAgent.trim().split(/[\s/]/)[0]?.slice(0, 40) ?? "unknown browser";
}
