import { expect, it } from "vitest";
import type { PlainFields } from "./kind.ts";
import { extractIntentions, findNewerDenies } from "./wildcards.ts";

/** `web db allow`, with an optional peer. `/admin` instead of an action denies that path. */
function parse(text: string) {
  const [Name = "", destination = "", action = "", Peer = ""] = text.split(" ");
  const effect: PlainFields = action.startsWith("/")
    ? { Permissions: [{ Action: "deny", HTTP: { PathPrefix: action } }] }
    : { Action: action };
  return extractIntentions({
    Kind: "service-intentions",
    Name: destination,
    Sources: [{ Name, Peer, ...effect }],
  });
}

it.each<[string, restored: string, live: string[], older: string[], overridden: string[]]>([
  ["a new deny of its source", "web db allow", ["web * deny"], [], ["web to *"]],
  ["a new deny of its destination", "web db allow", ["* db deny"], [], ["* to db"]],
  ["a new deny of everything", "web db allow", ["* * deny"], [], ["* to *"]],
  ["an allow that has become a deny", "web db allow", ["web * deny"], ["web * allow"], ["web to *"]],
  ["a new deny behind an old one", "web db allow", ["* db deny", "web * deny"], ["* db deny"], ["web to *"]],
  ["a new deny of a path", "web db allow", ["* db /admin"], ["* db /old"], ["* to db"]],
  ["a new deny of one of its sources", "* db allow", ["web * deny"], [], ["web to *"]],
  ["a new deny of its peer", "web db allow east", ["* db deny east"], [], ["east/* to db"]],
  ["a deny that its snapshot has", "web db allow", ["* * deny"], ["* * deny"], []],
  ["a denied path that its snapshot has", "web db allow", ["* db /admin"], ["* db /admin"], []],
  ["a new allow", "web db allow", ["web * allow"], [], []],
  ["a deny of another source", "web db allow", ["jobs * deny"], [], []],
  ["a deny of another destination", "web db allow", ["* api deny"], [], []],
  ["a deny of another peer", "web db allow", ["* db deny east"], [], []],
  ["a deny that takes precedence", "web * allow", ["* db deny"], [], []],
  ["a deny behind an allow", "web db allow", ["* db allow", "web * deny"], [], []],
  ["a deny behind a more exact one", "* db allow", ["web db deny", "web * deny"], [], []],
])(
  "finds which newer denies a restored intention overrides, given %s",
  (_, restored, live, older, overridden) => {
    const denies = parse(restored).flatMap((intention) =>
      findNewerDenies(intention, live.flatMap(parse), older.flatMap(parse)),
    );
    expect(denies.map(({ name }) => name)).toEqual(overridden);
  },
);
