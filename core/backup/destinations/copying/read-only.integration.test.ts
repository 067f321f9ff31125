import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder } from "#testing/runtime.ts";

/** Simulates ProtectSystem=strict, which makes a folder read-only for only one process. */
const mount = 'mount -t tmpfs -o ro read-only "$1" && shift && exec "$@"';
const inNameSpace = ["--user", "--map-root-user", "--mount", "sh", "-c", mount, "sh"];

function canMount(): boolean {
  try {
    execFileSync("unshare", [...inNameSpace, "/mnt", "true"], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

it.skipIf(!canMount())(
  "the test of a folder that systemd keeps read-only names the line for its unit",
  { tags: "linux" },
  async () => {
    const dataFolder = newDataFolder();
    const backup = path.join(dataFolder, "backup");
    mkdirSync(backup);
    const snapkeep = await startKillableServer({
      consulAddress: "",
      dataFolder,
      startedBy: ["unshare", ...inNameSpace, backup],
    });
    try {
      const config = { kind: "folder", path: backup } as const;
      const { id } = await snapkeep.execute("copies.saveDestination", {
        encryption: "none",
        name: "backup",
        config,
      });
      const words = `add ReadWritePaths=${backup} to the unit`;
      await expect(snapkeep.execute("copies.test", { id })).rejects.toThrow(words);
    } finally {
      await snapkeep.stop();
      removeTempFolder(dataFolder);
    }
  },
);
