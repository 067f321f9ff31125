import { chmodSync, existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import type { RemovableDriver, RemovableStore } from "./contract.ts";
import { createFolderDriver } from "./folder-driver.ts";
import { createLocalStore } from "./local/index.ts";
import { createReadOnlyDriver } from "./read-only-driver.ts";

const { signal } = new AbortController();

it.each([
  ["deletes", "b.partial"],
  ["deletes", "b.contents"],
  ["keeps", "a.contents"],
  ["keeps", "remote.contents"],
  ["keeps", "b.snap"],
  ["keeps", "notes.txt"],
])("the cleanup of the archive folder %s %s", async (verb, name) => {
  const folder = folderWith({ "a.snap": "", [name]: "" });
  await createLocalStore(folder).removePartials(new Set(["remote"]));
  expect(existsSync(path.join(folder, name))).toBe(verb === "keeps");
});

it.each<[string, (store: RemovableStore) => Promise<unknown>, string]>([
  ["its index is removed", (store) => store.removeContents("a"), "ok"],
  ["a path is given for its ID", (store) => store.remove("b/../a"), "not_found"],
  ["a second writer has its ID", async (store) => (await store.create("a")).commit(), "storage_failed"],
])("an archive stays if %s", async (_, act, outcome) => {
  const folder = folderWith({ "a.snap": "archive", "a.partial": "half" });
  expect(await refusal(act(createLocalStore(folder)))).toMatch(outcome);
  expect(readFileSync(path.join(folder, "a.snap"), "utf8")).toBe("archive");
});

it.each([
  ["600", true],
  ["660", false],
  ["604", false],
])("a file with the mode %s becomes an archive without a copy: %s", async (mode, isLinked) => {
  const folder = folderWith({ imported: "" });
  const file = path.join(folder, "imported");
  chmodSync(file, mode);
  await (await createLocalStore(folder).link?.("a", file))?.commit();
  expect(existsSync(path.join(folder, "a.snap"))).toBe(isLinked);
});

it.each([
  ["deletes", "own.partial", hourMs],
  ["keeps", "own.partial", -hourMs],
  ["keeps", "own.old-one", hourMs],
  ["keeps", "other.partial", hourMs],
])("the cleanup of a destination %s %s if it is %i ms older than the limit", async (verb, name, olderMs) => {
  const folder = folderWith({ [name]: "" });
  const before = new Date(Date.now() + olderMs);
  await createFolderDriver(folder, signal).tidyUp?.({
    isOwn: (one) => one === "own",
    trialPrefix: "test",
    before,
  });
  expect(existsSync(path.join(folder, name))).toBe(verb === "keeps");
});

it.each<[string, (driver: RemovableDriver) => Promise<unknown>]>([
  ["write", (driver) => driver.put("new", Readable.from(["a"]), { bytes: 1 })],
  ["delete", (driver) => driver.remove("copy")],
  ["lock", (driver) => driver.lock("copy", null, new Date())],
])("a read-only destination refuses to %s", async (_, act) => {
  const folder = folderWith({ copy: "" });
  const driver = createReadOnlyDriver(createFolderDriver(folder, signal), () => new Error("read-only"));
  await expect(act(driver)).rejects.toThrow("read-only");
  expect(driver.tidyUp).toBeUndefined();
  expect(readdirSync(folder)).toEqual(["copy"]);
});

it("a read-only destination destroys the source that it refuses", async () => {
  const driver = createReadOnlyDriver(
    createFolderDriver(folderWith({}), signal),
    () => new Error("read-only"),
  );
  const source = Readable.from(["a"]);
  await expect(driver.put("new", source, { bytes: 1 })).rejects.toThrow("read-only");
  expect(source.destroyed).toBe(true);
});
