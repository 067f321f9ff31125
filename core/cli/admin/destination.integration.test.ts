import { mkdirSync, renameSync } from "node:fs";
import { expect, it } from "vitest";
import { runInProcess } from "#testing/command-in-process.ts";
import { prepareCopyFixtures } from "#testing/fixtures/copy-fixture.ts";

const newFixture = prepareCopyFixtures();

it("calls a disk that isn't mounted the wrong location, as the pages do, and doesn't confirm it under another name", async () => {
  const { take, pass, disk, dataFolder } = await newFixture();
  await take();
  renameSync(disk, `${disk}.unmounted`);
  mkdirSync(disk);
  await pass(0);
  expect((await runInProcess(dataFolder, ["destination", "list"])).out).toContain("wrong location: ");
  const { errors } = await runInProcess(dataFolder, ["destination", "confirm", "unknown"]);
  expect(errors).toContain("No destination named unknown.");
});
