import { expect, it } from "vitest";
import { type SortedDifference, toDifferenceList } from "./list.ts";
import type { DifferenceSurvey } from "./survey.ts";

const head = {
  id: 0,
  action: "restore",
  kind: "kv",
  title: "",
  isPreselected: false,
  fate: "unsure",
} as const;
const rest = { kind: "kv", typeName: "", ns: "", churn: false, before: null, after: null } as const;

/** Each letter is a key. A capital one has another value, and the others are missing. */
async function* differencesOf(letters: string): AsyncGenerator<SortedDifference> {
  for (const [id, key] of [...letters].entries()) {
    const change = key === key.toUpperCase() ? "changed" : "removed";
    yield {
      id,
      group: head,
      line: { ...rest, parts: [], change, id: Buffer.from(key).toString("base64url") },
    };
  }
}

it.each([
  ["ab", "ab"],
  ["abcdefGhI", "GIabc"],
  ["aBCDEFG", "BCDEF"],
])("of the lost writes %s, a folder names %s", async (letters, first) => {
  const { groups } = await toDifferenceList(differencesOf(letters), {
    records: new Map(),
  } as DifferenceSurvey);
  expect(groups[0]?.firstKeys?.join("")).toBe(first);
});
