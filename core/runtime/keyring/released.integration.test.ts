import { execFileSync } from "node:child_process";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { openLocalRuntime } from "../commands/local.ts";
import { rotateKeyAndEndSessions } from "./rotate.ts";

const firstKey = "released-data-folder-0123456789abcdef";
const rotatedKey = "released-data-folder-after-its-rotation";
const newKey = "the key after a rotation # 0123456789abcdef";

it.each([
  ["6c159aa", 1, firstKey],
  ["afe5d7e", 3, firstKey],
  ["0dff15c", 6, firstKey],
  ["606792a", 8, rotatedKey],
  ["9f8b722", 9, rotatedKey],
  ["0dbe5e9", 11, rotatedKey],
  ["4f6e1b4", 8, rotatedKey],
  ["4ff0517", 8, rotatedKey],
  ["ea169f9", 8, rotatedKey],
  ["8831639", 8, firstKey],
  ["70579ca5", 7, firstKey],
  ["aa2b4550", 8, firstKey],
  ["cd8751078", 7, firstKey],
  ["6d2dd6aac", 7, firstKey],
  ["400af4b4d", 10, firstKey],
  ["1e8147b41", 9, firstKey],
])(
  "the key of a data folder of release %s can be rotated, and its audit log still verifies",
  async (release, secrets, oldKey) => {
    const folder = makeTempFolder("snapkeep-released-");
    onTestFinished(() => removeTempFolder(folder));
    execFileSync("tar", ["xzf", `testing/released-data/${release}.tgz`, "--no-same-owner", "-C", folder]);
    const options = (keys: Record<string, string>) => ({
      env: readEnv({ SNAPKEEP_DATA: path.join(folder, "data"), ...keys }),
      log: createLogger("silent"),
      migrationsFolder,
    });

    const { counts } = await rotateKeyAndEndSessions(
      options({ SNAPKEEP_SECRET: oldKey, SNAPKEEP_NEW_SECRET: newKey }),
    );
    expect(counts).toMatchObject({ secrets, lost: 0 });
    await expect(openLocalRuntime(options({ SNAPKEEP_SECRET: oldKey }))).rejects.toThrow("another key");
    const local = await openLocalRuntime(options({ SNAPKEEP_SECRET: newKey }));
    expect(await local.execute("audit.verify", {}).finally(local.close)).toMatchObject({ state: "intact" });
  },
);
