import type { CountedChange } from "#core/inspect/changes/index.ts";
import type { ChangeLine } from "../contract.ts";

/** With each character escaped, this still fits into a pattern. */
const prefixCharsMax = 250;

/** The filter for the differences of one line. A name that no pattern can hold is cut, so the filter may show more. */
export function toLineFilter({
  scope,
  kind,
  name,
}: Pick<CountedChange, "scope" | "kind" | "name">): ChangeLine["filter"] {
  if (scope === "kind") return { kind };
  const [readable = ""] = Buffer.from(name, "latin1")
    .toString("utf8")
    .split(/[\p{Cc}\ufffd]/u);
  const prefix = [...readable].slice(0, prefixCharsMax).join("");
  // The page trims its filter.
  return prefix === "" ? {} : { pattern: prefix.replace(/[*?\\]|^\s/g, "\\$&") };
}
