import { normalizeForSearch } from "#app/_ui/table/arrange.ts";
import { searchCharsMax } from "#app/_ui/text/manual-sections.ts";

/** Each word is one pass over the manual, for a visitor who hasn't signed in. */
const wordsMax = 8;

const fillers = new Set(
  "a an and are can do does for from how i in is it my of on or the to what when where why with".split(" "),
);

/** What people type, and the manual's word for it. */
const synonyms = new Map([
  ["oidc", "openid"],
  ["sso", "openid"],
  ["login", "sign-in"],
  ["2fa", "two-factor"],
  ["mfa", "two-factor"],
  ["k8s", "helm"],
  ["kubernetes", "helm"],
  ["ssl", "tls"],
  ["cron", "schedule"],
]);

/** A pattern for each word. Only letters and digits of the input become part of it, so it can't be slow or invalid. */
export function buildSearchPatterns(typed: string): RegExp[] {
  const words = normalizeForSearch(typed.slice(0, searchCharsMax))
    .split(/\s+/)
    .map((word) => word.match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "")
    .filter((word) => word !== "");
  const telling = words.filter((word) => !fillers.has(word));
  return [...new Set(telling.length > 0 ? telling : words)].slice(0, wordsMax).map((word) => {
    const spellings = [word, synonyms.get(word) ?? []].flat().flatMap(buildSpellingPatterns);
    return new RegExp(`(?<![a-z0-9])(?:${spellings.join("|")})`, "gi");
  });
}

/** `restoring` finds "restored", `peers.json` finds itself, and `rollback` also finds "roll back". */
function buildSpellingPatterns(word: string): string[] {
  // Too many words start with `no`.
  if (word.length <= 2) return [`${word}(?![a-z0-9])`];
  const stem = word.replace(/(?<=[a-z]{4})(?:ing|ed)$|(?<=[a-z]{3})(?:ies|s|y)$/, "");
  const start = `${stem.replaceAll("-", "[^a-z0-9]{0,2}")}[a-z]*`;
  return /^[a-z]{5,20}$/.test(word) ? [start, `${[...word].join("[\\s'-]?")}\\b`] : [start];
}
