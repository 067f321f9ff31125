import * as fc from "fast-check";
import { expect, it } from "vitest";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import { createStoredLoss, type StoredLoss, secondLookMs, shouldMergeLosses } from "./loss.ts";
import { mergeMissing, storedMissing, toMissingJson, toNameSet } from "./missing.ts";
import { toFolderKeyPath } from "./missing-parts.ts";
import { extractEntryItems, listNamesProvingPresence } from "./record-names.ts";

type Change = Partial<StoredLoss>;
const at = new Date(0);
const inFolder = (folder: string, count = 10): Change => ({
  parts: [{ kind: "kv", place: toFolderKeyPath(folder), count, of: count, names: [], selections: [] }],
});
const lossOf = (change: Change): StoredLoss => ({
  ...createStoredLoss({ clusterId: "c", clusterName: "c", datacenter: "dc1" }, { at, seenAt: at }),
  ...inFolder("a/"),
  currentLevel: "notice",
  ...change,
});
const sent = { isSeenTwice: true };
const later = { startedAt: new Date(secondLookMs) };
const few: Change = { ...later, ...inFolder("a/", 3), currentLevel: "small" };
const token: Change = {
  ...later,
  parts: [{ kind: "acl-token", place: null, count: 1, of: 1, names: [], selections: [] }],
};
const large: Change = { currentLevel: "critical", lostCounts: [{ name: "keys", usual: 100, left: 0 }] };

it.each<[string, Change, Change, boolean]>([
  ["the loss waits for its second look", {}, { ...large, ...inFolder("b/") }, true],
  ["its deletion is still running", sent, {}, true],
  ["the folder of a notice loses a few more", sent, few, true],
  ["a subfolder of a notice loses a few", sent, { ...few, ...inFolder("a/b/", 3) }, false],
  [
    "the neighbour of a notice does",
    { ...sent, ...inFolder("a/b/") },
    { ...few, ...inFolder("a/c/", 3) },
    false,
  ],
  [
    "the deletion of a warning goes on in a subfolder",
    { ...sent, currentLevel: "warning" },
    inFolder("a/b/"),
    true,
  ],
  ["one of those few is big", sent, { ...few, currentLevel: "notice" }, true],
  ["those few are a warning", sent, { ...few, currentLevel: "warning" }, false],
  ["the second look at a warning finds a token", { currentLevel: "warning" }, token, true],
  ["a token goes after a warning was sent", { ...sent, currentLevel: "warning" }, token, false],
  ["a token goes after a notice", {}, token, false],
  ["they are removed later", {}, later, false],
  ["a snapshot was taken in between", {}, { snapshotId: "next" }, false],
  ["the loss was marked", { endedAt: at }, {}, false],
  ["it was sent, and they are in another folder", sent, inFolder("b/"), false],
  ["it was sent, and they are worse", sent, { currentLevel: "warning" }, false],
  ["it was sent as critical, and only they are large", { ...sent, currentLevel: "critical" }, large, false],
  ["the folder of a critical loss loses a few more", large, few, false],
])("decides whether newly missing records join an existing loss if %s", (_name, loss, next, joins) => {
  expect(shouldMergeLosses(lossOf(loss), lossOf(next))).toBe(joins);
});

function setOf(names: readonly string[]) {
  const set = createNameSet();
  for (const name of names) set.add(Buffer.from(name));
  return set;
}

it("stores keys under hashes that never change", () => {
  expect(setOf(["payments/routes/1"]).hashes().toString("hex")).toBe("ad07806715a49ac7");
});

it("finds exactly the stored keys that aren't back", async () => {
  const names = fc.array(fc.string({ maxLength: 2 }), { maxLength: 200, size: "max" });
  await fc.assert(
    fc.property(names, names, (lost, present) => {
      const { keys } = storedMissing.read(toMissingJson({ ...mergeMissing(), keys: setOf(lost).hashes() }));
      const expected = setOf(lost.filter((name) => !present.includes(name)));
      expect(toNameSet(setOf(present).findMissingHashes(keys)).digest()).toBe(expected.digest());
    }),
    { seed: 41 },
  );
});

const Kind = "service-intentions";
const Sources = [
  { Name: "web", Peer: "" },
  { Name: "web", Peer: "eu" },
];

it.each([
  ["Consul lists all sources", { Kind, Name: "db", Sources }, []],
  ["that of a peer is gone", { Kind, Name: "db", Sources: Sources.slice(0, 1) }, ["eu/web to db"]],
  ["an index has left them out", { Kind, Entry: { Name: "db", Sources: { cut: true } } }, []],
])("knows which intentions are missing if %s", (_name, now, missing) => {
  const present = listNamesProvingPresence("config-entry", now);
  const items = extractEntryItems({ Kind, Entry: { Name: "db", Sources } });
  const gone = items.filter(({ names }) => !names.some((name) => present.includes(name)));
  expect(gone.map(({ names }) => names.at(-1))).toEqual(missing);
});

const services = (names: string[]) => names.map((Name) => ({ Name }));
const route = (...names: string[]) => ({ Kind: "tcp-route", Name: "pg", Services: services(names) });
const gateway = (Protocol: string, Port: number, ...names: string[]) => ({
  Kind: "ingress-gateway",
  Name: "in",
  Listeners: [{ Protocol, Port, Services: services(names) }],
});

it.each([
  [0, "a TCP route leads to another service", route("a"), route("b")],
  [1, "a TCP route is emptied", route("a"), route()],
  [0, "a TCP listener leads to another service", gateway("tcp", 1, "a"), gateway("tcp", 1, "b")],
  [0, "an HTTP listener takes over its port", gateway("tcp", 1, "a"), gateway("http", 1, "b")],
  [1, "a TCP listener is removed", gateway("tcp", 1, "a"), gateway("tcp", 2, "b")],
  [1, "an HTTP listener has another service", gateway("http", 1, "a"), gateway("http", 1, "b")],
])("reports %i services as missing if %s", (count, _name, before, now) => {
  const present = listNamesProvingPresence("config-entry", now);
  const items = extractEntryItems({ Kind: before.Kind, Entry: before });
  expect(items.filter(({ names }) => !names.some((name) => present.includes(name)))).toHaveLength(count);
});
