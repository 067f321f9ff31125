import { readdirSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { check, first, prepareLossFixture, remove, snapkeep } from "#testing/fixtures/loss-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";

prepareLossFixture();
const path = makeTempFolder("snapkeep-marked-");
afterAll(() => removeTempFolder(path));

it("marks the copy of the first snapshot that shows a loss, and not that of the one after its restore", async () => {
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "disk",
    config: { kind: "folder", path },
  });
  async function isLatestMarked(): Promise<boolean | undefined> {
    await snapkeep.runtime.copy();
    const id = (await snapkeep.listRows())[0]?.id ?? "";
    const names = readdirSync(path, { recursive: true, encoding: "utf8" });
    return names.find((name) => name.includes(id))?.includes("Z-loss-");
  }
  await check();
  await remove("payments/limits/");
  await snapkeep.take();
  expect(await isLatestMarked()).toBe(true);
  await check(minuteMs);
  await restoreWords(() => snapkeep, first).restore();
  expect(await isLatestMarked()).toBe(false);
});
