import { expect, it } from "vitest";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";

it.each([
  [["default", "edge"], /several partitions \(default.*edge\)/],
  [["edge"], /^$/],
])("exports a key of the partitions %j in full, and only warns of several", async (partitions, warning) => {
  const entry = kvsEntry("app/db", Buffer.from("x"), 9) as object;
  const records = partitions.map((Partition) => ({ type: 2, value: { ...entry, Partition } }));
  const folder = folderWith({ "a.snap": writeArchive({ records }) });
  const { code, out, errors } = await runHere(folder, ["browse", "a.snap", "app/", "--export"]);
  expect({ code, errors }).toEqual({ code: 0, errors: expect.stringMatching(warning) });
  expect(JSON.parse(out)).toHaveLength(partitions.length);
});
