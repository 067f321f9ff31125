import { expect, it } from "vitest";
import { readServerFileList, traceServerFiles } from "./next-files.mjs";

it("the list of Next's files is that of the installed version, or `node scripts/lock.mjs` has to run", async () => {
  expect(readServerFileList()).toEqual(await traceServerFiles());
});
