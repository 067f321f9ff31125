import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type MadeDeleted, madeDeletion, noFalls } from "#testing/fixtures/made-deletion.ts";
import type { CountFalls } from "../losses/lost-counts.ts";
import { toNameSet } from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";
import type { SummaryAmounts } from "./amounts.ts";
import { type DeletionFacts, judgeDeletion } from "./judge.ts";

const old = (name: string, more: Partial<MadeDeleted> = {}): MadeDeleted => ({
  kind: "kv",
  name,
  age: 1_000,
  isYoung: false,
  wasRestored: false,
  ...more,
});
const young = (name: string, more: Partial<MadeDeleted> = {}) =>
  old(name, { age: 1, isYoung: true, ...more });
const many = (count: number, make: typeof old, more: Partial<MadeDeleted> = {}) =>
  [...Array(count).keys()].map((at) => make(`config/shop/${at}`, more));
const entry = { kind: "config-entry" } as const;
const source = { kind: "intention", record: { isItem: true, identity: "db" } } as const;
const big = { valueBytes: 1_000 };
const watching = { watchedFolders: ["config/"] };
const chunks = `config/state/tfstate.${"0f".repeat(16)}`;
const claimed = { isClaimed: true };

const counts = { added: 0, changed: 0, removed: 10 };
/** The datacenter loses ten keys and ten config entries every hour, so up to 20 are a usual amount. */
const summaries = [1, 2, 3].map(
  (hours): SummaryAmounts => ({
    takenAt: new Date(hours * hourMs).toISOString(),
    kinds: [{ ...entry, ...counts }],
    removedFrom: [{ ...toFolderKeyPath(""), ...counts }],
  }),
);
const surviving = ["config/", "vault/", "vault/sys/", "acme/", "acme/prod/"];

async function judge(
  deleted: MadeDeleted[],
  facts: Partial<DeletionFacts> = {},
  falls: CountFalls = noFalls,
) {
  const usual = { atMs: 4 * hourMs, summaries, survives: (folder: string) => surviving.includes(folder) };
  return (await judgeDeletion(madeDeletion(deleted, { ...usual, ...facts }), falls)).loss;
}

it.each<[string, MadeDeleted[], MadeDeleted[]]>([
  ["the young keys of an emptied folder", [old("config/shop/url"), young("config/shop/db/url")], []],
  [
    "those of a deep folder",
    [old("acme/prod/shop/url"), young("acme/prod/shop/db")],
    [young("acme/prod/exports/1")],
  ],
  ["no preview beside that folder", [old("config/shop/url")], [young("config/shop-pr-4/url")]],
  ["no young key of a surviving folder", [old("vault/sys/policy")], [young("vault/sys/lease")]],
  ["no young key outside of all folders", [old("url")], [young("job")]],
  [
    "no key of another loss",
    [old("config/shop/url")],
    [old("config/shop/a", claimed), young("config/shop/b", claimed)],
  ],
  [
    "the rest of a folder that was emptied in steps",
    [young("config/shop/db")],
    [old("config/shop/url", claimed)],
  ],
  ["the young sources of a deleted entry", [old("db", entry), young("web to db", source)], []],
  [
    "no source that was deleted on purpose before its entry",
    [old("db", entry)],
    [old("web to db", { ...source, ...claimed })],
  ],
  ["no young entry beside it", [old("shop", entry)], [young("db", entry), young("web to db", source)]],
  ["a young source of a surviving entry", [young("web to db", source)], []],
])("a loss contains %s", async (_, inside, outside) => {
  const deleted = [...inside, ...outside];
  const missing = (await judge(deleted))?.missing;
  const keys = toNameSet(missing?.keys ?? Buffer.alloc(0));
  const isInside = ({ name }: MadeDeleted) =>
    keys.has(Buffer.from(name)) || missing?.records.some(({ names }) => names.includes(name));
  expect(deleted.filter(isInside)).toEqual(inside);
});

const fall = (left: number): CountFalls => ({ ...noFalls, lostCounts: [{ name: "keys", usual: 100, left }] });

it.each<[string, string | undefined, MadeDeleted[], Partial<DeletionFacts>?, CountFalls?]>([
  ["a usual amount of young keys", undefined, many(20, young)],
  ["more young keys", "notice", many(21, young)],
  ["nine old keys", "small", many(9, old)],
  ["ten old keys", "warning", many(10, old)],
  ["three old keys of 1,000 bytes", "warning", many(3, old, big)],
  ["three old keys of 999 bytes", "small", many(3, old, { valueBytes: 999 })],
  ["one big key", "notice", many(1, old, big)],
  ["two big keys with a young one", "notice", [...many(2, old, big), young("config/shop/db", big)]],
  ["two big keys after another loss", "notice", [...many(2, old, big), old("db", { ...big, ...claimed })]],
  ["three young big keys", undefined, many(3, young, big)],
  ["nine old keys with a young one", "notice", [...many(9, old), young("config/shop/db")]],
  ["an old entry", "warning", [old("db", entry)]],
  [
    "a role that nothing links to",
    "small",
    [old("unused", { kind: "acl-role", record: { isNeeded: false } })],
  ],
  ["a young key in a watched folder", "critical", many(1, young), watching],
  ["Terraform's lock description there", undefined, [young("config/state/.lockinfo")], watching],
  ["a chunk of its state there", undefined, [young(`${chunks}/12`)], watching],
  ["another key beside the chunks", "critical", [young(`${chunks}/12a`)], watching],
  ["a state with a similar name", "critical", [young("config/tfstate.prod/1")], watching],
  ["young keys that were most of the datacenter's keys", "critical", many(20, young), {}, fall(19)],
  ["young keys that are the last step of a gradual drop", "notice", many(20, young), {}, fall(20)],
])("the deletion of %s has the level %s", async (_, level, deleted, facts = {}, falls = noFalls) => {
  expect((await judge(deleted, facts, falls))?.currentLevel).toBe(level);
});
