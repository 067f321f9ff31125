import { expect, it } from "vitest";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import { type Selection, selection } from "./contract.ts";
import { readLosses, type StoredLossRecords } from "./loss-records.ts";
import { type Choice, toChoice } from "./selection.ts";

const dc = { clusterId: "c-1", datacenter: "dc1" };
const entry = "service-intentions/db";
const keys = createNameSet();
for (const key of ["app/lost", "shop/lost"]) keys.add(Buffer.from(key));
const missing = {
  keys: keys.hashes(),
  records: [
    { kind: "acl-token", identity: "lost", names: ["lost"] },
    { kind: "intention", identity: entry, names: ["web to db"], isItem: true as const },
  ],
  shortfalls: [],
};
const selected: Selection[] = [
  { prefix: "app/" },
  { kind: "acl-token" },
  { kind: "config-entry", identity: entry },
];

async function choose(loss: Partial<StoredLossRecords> | null, selections = selected): Promise<Choice> {
  const ofLoss = selections.map((one) => ({ ...one, lossId: "l-1" }));
  const findLoss = async () => loss && { ...dc, hasEnded: false, markedBy: null, missing, ...loss };
  return toChoice(ofLoss, await readLosses(ofLoss, [dc], findLoss));
}

function addedBy(choice: Choice): string[] {
  const tokens = { lost: "", revoked: "", issued: "_nomad_si web" };
  return [
    ...["app/lost", "app/intended", "shop/lost"].filter(choice.wantsKey),
    ...Object.entries(tokens).flatMap(([identity, Description]) =>
      choice.wantsRecord({ kind: "acl-token", identity, fields: { Description } }) ? identity : [],
    ),
    ...["web to db", "old to db"].filter((name) => choice.mayAddEntryItem(entry, name)),
  ];
}

it.each<[string, Partial<StoredLossRecords>, string[], RegExp]>([
  ["an open loss", {}, ["app/lost", "lost", "web to db"], /^$/],
  ["a loss that has ended", { hasEnded: true }, [], /has ended/],
  [
    "a loss that counts issued tokens",
    { missing: { ...missing, shortfalls: [{ kind: "acl-token" }] } },
    ["app/lost", "lost", "issued", "web to db"],
    /^$/,
  ],
  [
    "a loss without exact records",
    { missing: null },
    ["app/lost", "app/intended", "lost", "revoked", "issued", "web to db", "old to db"],
    /doesn't know the exact records/,
  ],
])("the plan of %s looks at its records, and overwrites none", async (_, loss, expected, note) => {
  const choice = await choose(loss);
  expect(addedBy(choice)).toEqual(expected);
  expect(choice.notes.join()).toMatch(note);
  expect([choice.mayChange("app/lost"), choice.mayChangeRecord("config-entry", entry)]).toEqual([
    false,
    false,
  ]);
});

it("leaves an existing config entry alone with onlyMissing", async () => {
  const choice = await choose(
    {},
    selected.map((one) => ({ ...one, onlyMissing: true })),
  );
  expect(addedBy(choice)).toEqual(["app/lost", "lost"]);
});

it("a loss names its locks, but selects no token individually", async () => {
  const keyId = Buffer.from("app/lost").toString("base64url");
  const choice = await choose({}, [{ keyId }, { kind: "acl-token", identity: "lost" }]);
  expect(choice.isNamed("app/lost")).toBe(true);
  expect(choice).toMatchObject({ records: new Set(), hasAcls: true });
});

it.each([
  ["doesn't exist", null],
  ["is of another datacenter", { datacenter: "dc2" }],
])("there is no plan for a loss that %s", async (_, loss) => {
  await expect(choose(loss)).rejects.toThrow("doesn't exist in this datacenter");
});

it.each([
  [{ onlyMissing: true }, true],
  [{ lossId: "l-1" }, true],
  [{}, false],
  [{ onlyMissing: false }, false],
  [{ lossId: "" }, false],
  [{ lossId: "l-1", identity: "" }, false],
])("a whole record type can be selected with %j: %s", (more, isValid) => {
  expect(selection.safeParse({ kind: "acl-policy", ...more }).success).toBe(isValid);
});
