import { expect, it } from "vitest";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import { refusal } from "#testing/refusal.ts";
import { type PartialRestoreSelection, selection } from "../contract.ts";
import { assertLossNotMarkedIntended, readSelectedLosses, type StoredLossRecords } from "./loss-records.ts";
import { type PlanChoice, toPlanChoice } from "./selection.ts";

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
const selected: PartialRestoreSelection[] = [
  { prefix: "app/" },
  { kind: "acl-token" },
  { kind: "config-entry", identity: entry },
];

const entryWith = (...sources: string[]) => ({
  identity: entry,
  fields: { Kind: "service-intentions", Entry: { Name: "db", Sources: sources.map((Name) => ({ Name })) } },
});
const openLoss = {
  ...dc,
  snapshotId: "s-1",
  intendedAcls: [],
  backCount: 0,
  hasEnded: false,
  markedBy: null,
  partlyMarkedAt: null,
  missing,
};

async function choose(loss: Partial<StoredLossRecords> | null, selections = selected): Promise<PlanChoice> {
  const ofLoss = selections.map((one) => ({ ...one, lossId: "l-1" }));
  const findLoss = async () => loss && { ...openLoss, ...loss };
  return toPlanChoice(
    ofLoss,
    await readSelectedLosses({ selections: ofLoss, snapshotId: "s-1" }, [dc], findLoss),
  );
}

function addedBy(choice: PlanChoice): string[] {
  const tokens = { lost: "", revoked: "", issued: "_nomad_si web" };
  return [
    ...["app/lost", "app/intended", "shop/lost"].filter(choice.wantsKey),
    ...Object.entries(tokens).flatMap(([identity, Description]) =>
      choice.wantsRecord({ kind: "acl-token", identity, fields: { Description } }) ? identity : [],
    ),
    ...choice.getLostItems(entryWith("web", "old")),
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

it.each<[string, PartialRestoreSelection[], string[]]>([
  [
    "with onlyMissing",
    selected.map((one) => ({ ...one, onlyMissing: true })),
    ["app/lost", "lost", "web to db"],
  ],
  ["of all intentions", [{ kind: "intention" }], ["web to db"]],
  ["with an exception", [{ kind: "acl-token", except: ["lost"] }], []],
  ["with another exception", [{ kind: "acl-token", except: ["revoked"] }], ["lost"]],
])("a loss's selection %s adds exactly its records", async (_, selections, expected) => {
  expect(addedBy(await choose({}, selections))).toEqual(expected);
});

const wholeEntry = { kind: "config-entry", identity: entry, names: [entry] };
const manySources = Array.from({ length: 3_000 }, (_, at) => `${at}`.padEnd(400, "x"));

it.each([
  ["one source", [wholeEntry, ...missing.records], ["web", "old"], 1],
  ["no source, because they were deleted on purpose", [wholeEntry], ["web", "old"], 0],
  ["too many sources for an index", [wholeEntry], manySources, manySources.length],
])("a config entry whose loss has %s comes back with only those", async (_, records, sources, count) => {
  const choice = await choose({ missing: { ...missing, records } });
  expect(choice.getWantedItems(entryWith(...sources)).size).toBe(count);
});

it("a loss without exact records doesn't select a policy that was marked as intended", async () => {
  const intendedAcls = [{ id: "intended", markedAt: null }];
  const choice = await choose({ missing: null, intendedAcls }, [{ kind: "acl-policy" }]);
  const isWanted = (identity: string) => choice.wantsRecord({ kind: "acl-policy", identity, fields: {} });
  expect(["lost", "intended"].filter(isWanted)).toEqual(["lost"]);
});

const markOf = (id: string, atMs: number) => ({ intendedAcls: [{ id, markedAt: new Date(atMs) }] });

it.each<[string, Partial<StoredLossRecords>, RegExp]>([
  ["nothing was marked", {}, /^ok$/],
  ["its loss was marked", { markedBy: "bob" }, /bob has marked this loss/],
  [
    "a part of its loss was marked since",
    { partlyMarkedAt: new Date(2_000) },
    /part of this loss was marked/,
  ],
  ["a part of its loss was marked before", { partlyMarkedAt: new Date(0) }, /^ok$/],
  ["a policy that it creates was marked since", markOf("p-1", 2_000), /ACL policy wide was marked/],
  ["another policy was marked since", markOf("p-2", 2_000), /^ok$/],
  ["it selects a policy that was marked before", markOf("p-1", 0), /^ok$/],
])("a waiting plan is only applied if that is still right: %s", async (_, loss, expected) => {
  const plan = { selections: [{ prefix: "", lossId: "l-1" }], plannedAt: new Date(1_000).toISOString() };
  const findLoss = async () => ({ ...openLoss, ...loss });
  const readCreatedAcls = async () => new Map([["p-1", "ACL policy wide"]]);
  expect(await refusal(assertLossNotMarkedIntended(plan, findLoss, readCreatedAcls))).toMatch(expected);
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

it("the plan of a loss says that it leaves out what exists again", async () => {
  expect((await choose({ backCount: 40 })).notes).toEqual([
    expect.stringMatching(/leaves out 40 keys and records .* may be an application's defaults/),
  ]);
});
