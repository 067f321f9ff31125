import { mkdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { noResponse, whileUnreadable } from "#testing/faults/folder-faults.ts";
import { ago, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { withRetention } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { assertNothingLeftBehind } from "./move.ts";
import { assertNoOverlap } from "./no-overlap.ts";

const newFixture = prepareDeletionFixtures();

it.each<
  [string, boolean, { moved: string[]; lost?: string[]; local?: "verified" | "corrupt"; deleted?: string[] }]
>([
  ["has all archives", true, { moved: ["s@a", "t@a"] }],
  ["lacks one", false, { moved: ["s@a"] }],
  ["lacks one that the old one has lost, too", true, { moved: ["s@a"], lost: ["t@a"] }],
  ["is empty, like the old one without its disk", false, { moved: [], lost: ["s@a", "t@a"] }],
  ["is empty, but the archives are local", true, { moved: [], local: "verified" }],
  ["is empty, while the local archives are missing or damaged", false, { moved: [], local: "corrupt" }],
  [
    "is empty, and a local archive was deleted unnoticed",
    false,
    { moved: [], local: "verified", deleted: ["s"] },
  ],
])("a destination can move to a location that %s: %s", async (_, canMove, situation) => {
  const { moved, lost = [], local, deleted = [] } = situation;
  const fixture = withRetention(await newFixture());
  const snapshot = local ? { state: local } : { awayAt: ago(0) };
  await fixture.addDestinations({ a: {}, b: {} });
  await fixture.addSnapshots({ s: snapshot, t: snapshot });
  await fixture.addCopies({ "s@a": {}, "t@a": {} });
  for (const name of moved)
    renameSync(fixture.copyFile(name), path.join(fixture.folder, "copies", "b", name));
  for (const name of lost) rmSync(fixture.copyFile(name));
  for (const id of deleted) rmSync(fixture.archiveFile(id));
  const deps = {
    store: fixture.copies,
    archives: { list: fixture.archives },
    drivers: { open: ({ id }: { id: string }) => fixture.open(id) },
  };
  const check = assertNothingLeftBehind(deps, await fixture.destination("a"), await fixture.destination("b"));
  expect(await refusal(check)).toMatch(canMove ? /^ok$/ : "stored only at this destination");
});

it.each<[string, RegExp, { unreadable?: string; hangs?: string }]>([
  ["the new location has an unreadable recycle bin", /^ok$/, { unreadable: "b/#recycle" }],
  ["the old one hangs, and may have what the new one lacks", /doesn't respond/, { hangs: "a" }],
])("a move if %s: %s", async (_, outcome, { unreadable = "other", hangs }) => {
  const fixture = withRetention(await newFixture());
  await fixture.addDestinations({ a: {}, b: {} });
  await fixture.addSnapshots({ s: { awayAt: ago(0) }, t: { awayAt: ago(0) } });
  await fixture.addCopies({ "s@a": {}, "t@a": {} });
  renameSync(fixture.copyFile("s@a"), path.join(fixture.folder, "copies", "b", "s@a"));
  rmSync(fixture.copyFile("t@a"));
  const folder = path.join(fixture.folder, "copies", unreadable);
  mkdirSync(folder);
  const open = ({ id }: { id: string }) => (id === hangs ? noResponse() : fixture.open(id));
  const [before, after] = [await fixture.destination("a"), await fixture.destination("b")];
  const deps = { store: fixture.copies, archives: { list: fixture.archives }, drivers: { open } };
  const check = () => assertNothingLeftBehind(deps, before, after);
  expect(await refusal(whileUnreadable({ top: path.dirname(fixture.folder), folder }, check))).toMatch(
    outcome,
  );
});

it.each([
  ["beside it", true, "archives-2"],
  ["the same", false, "archives"],
  ["inside it", false, "archives/copies"],
  ["around it", false, "."],
  ["a link to it", false, "link"],
])("compared with the archive folder, a destination can be %s: %s", async (_, isAllowed, name) => {
  const { folder } = await newFixture();
  const archives = path.join(folder, "archives");
  mkdirSync(path.join(archives, "copies"));
  symlinkSync(archives, path.join(folder, "link"));
  const check = assertNoOverlap({ kind: "folder", path: path.join(folder, name) }, archives);
  expect(await refusal(check)).toMatch(isAllowed ? /^ok$/ : "overlap");
});
