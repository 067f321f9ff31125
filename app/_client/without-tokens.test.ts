import { expect, it } from "vitest";
import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";
import { withoutTokens } from "./without-tokens.ts";

const token = (identity: string): PartialRestoreSelection => ({ kind: "acl-token", identity });
const allTokens = { kind: "acl-token", lossId: "l-1" } as const;
const others: PartialRestoreSelection[] = [
  { prefix: "a" },
  { kind: "acl-policy", identity: "a" },
  token("b"),
];

it.each<[string, PartialRestoreSelection[], string[], PartialRestoreSelection[]]>([
  ["drops the selection of a token, and no other", [token("a"), ...others], ["a"], others],
  ["makes an exception from all tokens", [allTokens], ["a"], [{ ...allTokens, except: ["a"] }]],
  [
    "keeps earlier exceptions",
    [{ ...allTokens, except: ["b"] }],
    ["a"],
    [{ ...allTokens, except: ["b", "a"] }],
  ],
  ["changes nothing without a token", [allTokens], [], [allTokens]],
])("%s", (_, selections, accessorIds, expected) => {
  expect(withoutTokens(selections, accessorIds)).toEqual(expected);
});
