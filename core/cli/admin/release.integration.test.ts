import path from "node:path";
import { expect, it } from "vitest";
import { runInProcess } from "#testing/command-in-process.ts";
import { copyDataFolder, prepareCopyFixtures } from "#testing/fixtures/copy-fixture.ts";

const newFixture = prepareCopyFixtures();

it("lists earlier and unknown snapshots together, and releases them only with --yes", async () => {
  const fixture = await newFixture();
  const [earlier] = await fixture.take();
  const copy = path.join(fixture.folder, "copy");
  copyDataFolder(fixture.dataFolder, copy);
  const [unknown] = await fixture.take();
  await fixture.snapkeep.stop();
  const copied = await fixture.startOther(copy);
  const release = async (...flags: string[]) => (await runInProcess(copy, ["release", ...flags])).out;

  const list = await release();
  expect(list).toMatch(new RegExp(`${unknown}.+Found in disk.+\\n${earlier}.+is a copy`));
  expect(await fixture.alerts(copied)).toHaveLength(2);
  expect(await release("--yes")).toContain("Released 2 snapshots");
  expect(await release()).toBe("No snapshots are kept beyond the retention rules.\n");
  expect(await fixture.alerts(copied)).toEqual([]);
});

it("the list says which snapshots only have a copy left", async () => {
  const fixture = await newFixture();
  const [deleted = "", latest] = await fixture.take(2);
  await fixture.snapkeep.execute("snapshots.delete", { id: deleted });
  const copy = path.join(fixture.folder, "copy");
  copyDataFolder(fixture.dataFolder, copy);
  await fixture.snapkeep.stop();
  const copied = await fixture.startOther(copy);
  expect((await copied.execute("retention.kept", {})).rows).toMatchObject([
    { id: latest, isInHistory: true },
    { id: deleted, isInHistory: false },
  ]);
});
