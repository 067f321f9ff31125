import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import type { RemovableDriver } from "#core/engine/storage/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { ago, content, daysAgo, inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createLocks } from "../expiry/locks.ts";
import { createCopyReader } from "../local-archives/copy-reader.ts";
import { createOwnership } from "../ownership/ownership.ts";
import { createCopyChecks } from "../verification/checks.ts";
import { createCopyWriter } from "./write-copy.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
const newFixture = prepareRetentionFixtures();

/** The copy `s@a` waits to be written to a disk that has its marker. */
async function openFixture() {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {}, b: {} });
  await fixture.addSnapshots({ s: {} });
  await fixture.addCopies({ "s@a": { state: "waiting", copiedAt: null } });
  const drivers = {
    isEncrypted: () => false,
    usesRuleBasedLocks: () => false,
    open: ({ id }: { id: string }) => fixture.open(id),
  };
  const deps = { ...fixture, store: fixture.copies, drivers };
  const locks = createLocks(deps);
  const checks = createCopyChecks({ ...deps, locks });
  const ownership = createOwnership({
    ...deps,
    archives: fixture.local,
    home: "here",
    isRehearsal: false,
    onSurprise: () => {},
  });
  const fromCopies = createCopyReader({
    ...deps,
    checkCopy: async (...given) => void (await checks.verifyCopyAndSaveResult(...given)),
    signal: new AbortController().signal,
  });
  const writer = createCopyWriter({ ...deps, locks, checks, ownership, fromCopies });
  const hooks = { afterWrite: (): unknown => null };
  const driver = await fixture.open(
    "a",
    (whole): RemovableDriver => ({
      ...whole,
      async put(name, ...rest) {
        const stored = await whole.put(name, ...rest);
        if (name === "s@a") await hooks.afterWrite();
        return stored;
      },
    }),
  );
  await ownership.refreshHoldReason(await fixture.destination("a"), driver, { atOnce: true });
  const write = async () =>
    writer.processWaitingCopy(await fixture.destination("a"), driver, await fixture.copy("s@a"));
  return { ...fixture, hooks, write };
}

const afterWrite =
  (...steps: Step<Fixture>[]): Step<Fixture> =>
  (r) => {
    r.hooks.afterWrite = () => inTurn(...steps)(r);
  };
const existing: Step<Fixture> = (r) => {
  writeFileSync(r.copyFile("s@a"), content);
  return r.setCopy("s@a", { copiedAt: daysAgo(1) });
};
const damage: Step<Fixture> = (r) => r.damage(r.copyFile("s@a"));
const refuse = () => Promise.reject(createConflictError("The file can't be overwritten."));
const onlyCopies: Step<Fixture> = (r) => {
  rmSync(r.archiveFile("s"));
  return r.setSnapshot("s", { awayAt: ago(0) });
};
const unmount: Step<Fixture> = (r) => {
  const root = path.dirname(r.copyFile("s@a"));
  renameSync(root, `${root}-unmounted`);
  mkdirSync(root);
};

it.each<[string, string, Step<Fixture>[]]>([
  ["good", "it reads back", []],
  ["waiting", "it reads back with other bytes", [afterWrite(damage)]],
  ["waiting", "it is missing right away", [afterWrite((r) => rmSync(r.copyFile("s@a")))]],
  ["waiting", "it was written below an unmounted disk", [unmount]],
  ["good", "an intact file can't be overwritten", [afterWrite(refuse)]],
  ["waiting", "a damaged file can't be overwritten", [afterWrite(damage, refuse)]],
  [
    "good",
    "a user tries to delete its snapshot meanwhile",
    [afterWrite((r) => refusal(r.snapshots.remove("s")))],
  ],
  [
    "good",
    "its file is intact, and the local archive isn't",
    [existing, (r) => r.damage(r.archiveFile("s"))],
  ],
  ["good", "the local archive replaces its damaged file", [existing, damage]],
  ["good", "another copy replaces it", [existing, damage, onlyCopies, (r) => r.addCopies({ "s@b": {} })]],
  ["damaged", "nothing can replace it", [existing, damage, onlyCopies]],
  [
    "damaged",
    "the local archive is corrupt",
    [existing, damage, (r) => r.setSnapshot("s", { state: "corrupt" })],
  ],
  [
    "damaged",
    "the file is another program's",
    [existing, damage, (r) => r.setCopy("s@a", { isFound: true })],
  ],
])("a waiting copy ends as %s if %s", async (state, _, steps) => {
  const fixture = await openFixture();
  await inTurn(...steps)(fixture);
  await fixture.write();
  expect(await fixture.copy("s@a")).toMatchObject({ state });
  expect(await fixture.db.prisma.snapshot.count()).toBe(1);
});
