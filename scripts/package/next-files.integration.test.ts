import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { readOrTraceServerFiles } from "./next-files.ts";

it("a list of Next's files from another version is traced again, with the same result as the committed one", async () => {
  const folder = makeTempFolder("snapkeep-next-files-");
  onTestFinished(() => removeTempFolder(folder));
  const outdatedList = path.join(folder, "next-files.txt");
  writeFileSync(outdatedList, "next@1.0.0\nnode_modules/next/dist/gone.js\n");
  expect(await readOrTraceServerFiles(outdatedList)).toEqual(await readOrTraceServerFiles());
});
