/**
 * Small disks need the namespaces of Linux.
 *
 * @module-tag linux
 */
import { cpSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { makeSmallDisk } from "#testing/faults/small-disk.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";

const consulAddress = "http://127.0.0.1:1";

it("a start on a full disk says that it is full, not that another Snapkeep runs", async () => {
  const fixture = makeTempFolder("snapkeep-full-");
  const [earlier, dataFolder] = [path.join(fixture, "earlier"), path.join(fixture, "data")];
  await (await startRuntime({ consulAddress, dataFolder: earlier })).stop();
  cpSync(earlier, dataFolder, { recursive: true });
  const { startedBy, errorCode } = await makeSmallDisk(dataFolder, 8 * 1024 * 1024);
  // The disk can only be full before the start if it is separate. A file size limit causes the same errors.
  const fill = 'cp -a "$1/." "$2"; cat /dev/zero > "$2/other" 2> /dev/null; shift 2; exec "$@"';
  const filled = errorCode === "ENOSPC" ? ["sh", "-c", fill, "sh", earlier, dataFolder] : [];
  const start = startKillableServer({ consulAddress, dataFolder, startedBy: [...startedBy, ...filled] });
  await expect(start).rejects.toThrow(
    /Can't write .+: the disk of .+ is full\. Free up space, then try again\./,
  );
  removeTempFolder(fixture);
});
