import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { pathOfProgram } from "#testing/programs/find-program.ts";
import { buildUnitText, formatWritablePathLines } from "./unit-text.ts";

const sample = readFileSync(new URL("../../../deploy/systemd/snapkeep.service", import.meta.url), "utf8");

/** What systemd says about a unit when it loads it. This needs no running systemd, and starts nothing. */
async function complaintsAbout(unit: string): Promise<string[]> {
  const folder = makeTempFolder("snapkeep-unit-");
  onTestFinished(() => removeTempFolder(folder));
  const file = path.join(folder, "snapkeep.service");
  writeFileSync(file, unit);
  // The host's own units are left out. This is the only one that every service requires.
  writeFileSync(path.join(folder, "sysinit.target"), "[Unit]\nDescription=Empty\n");
  const { stderr } = spawnSync(await pathOfProgram("systemd"), ["verify", file], {
    encoding: "utf8",
    env: { ...process.env, SYSTEMD_UNIT_PATH: folder },
  });
  return stderr.split("\n").filter((line) => line.includes("snapkeep.service"));
}

it.each(["/opt/snapkeep", "/home/ada/100% mine"])(
  "systemd accepts every line of the unit for a Snapkeep in %s",
  { tags: "linux" },
  async (root) => {
    const folders = formatWritablePathLines(["/mnt/my copies", "/home/ada/archives"], true);
    const unit = [buildUnitText(sample, { node: process.execPath, root }), ...folders, ""].join("\n");
    expect(await complaintsAbout(unit)).toEqual([]);
    expect(await complaintsAbout(`${unit}ProtectHome=maybe\n`)).toEqual([expect.stringContaining("maybe")]);
  },
);
