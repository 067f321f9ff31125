import { execSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { formatEarlierDataCommands } from "./earlier-data.ts";
import { hasInstallation } from "./settings.ts";

it.for([
  [
    "keep",
    "service",
    [".hidden", "archives", "archives.~1~", "archives.~1~/b.snap", "archives/a.snap", "snapkeep.db"],
  ],
  ["setAside", "ada's data/old", [".hidden", "archives", "archives/a.snap", "snapkeep.db"]],
] as const)(
  "the command %s moves no data folder, and loses no file",
  { tags: ["linux"] },
  ([choice, folderName, files]) => {
    const root = folderWith({
      "ada's data/snapkeep.db": "",
      "ada's data/.hidden": "",
      "ada's data/archives/a.snap": "",
      "service/archives/b.snap": "",
    });
    const [earlierFolder, target] = [path.join(root, "ada's data"), path.join(root, "service")];
    const inodes = () => [earlierFolder, target].map((folder) => statSync(folder).ino);
    const inodesBefore = inodes();
    execSync(formatEarlierDataCommands(earlierFolder, target)[choice].replaceAll("sudo ", ""));
    expect(inodes()).toEqual(inodesBefore);
    expect(readdirSync(path.join(root, folderName), { recursive: true }).sort()).toEqual(files);
    expect(hasInstallation(earlierFolder)).toBe(false);
  },
);
