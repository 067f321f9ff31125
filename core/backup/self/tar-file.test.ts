import path from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createTarFile } from "./tar-file.ts";

it("a write that fails between two files is reported with its own error", async () => {
  const folder = makeTempFolder("snapkeep-tar-");
  let hasFailed = false;
  const tar = await createTarFile(path.join(folder, "a.tar"), () => {
    hasFailed = true;
    throw new Error("no space left on device");
  });
  await tar.addBytes("first", Buffer.from("1")).catch(() => undefined);
  while (!hasFailed) await nextTurn();
  await expect(tar.addBytes("second", Buffer.from("2"))).rejects.toThrow("no space left on device");
  await tar.abort();
  removeTempFolder(folder);
});
