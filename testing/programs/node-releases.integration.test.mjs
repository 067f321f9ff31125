import { readdirSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { downloadNode, nodeReleases } from "./node-releases.mjs";

it("a download of Node with another checksum is refused, and leaves nothing", async () => {
  const folder = makeTempFolder("snapkeep-node-");
  onTestFinished(() => removeTempFolder(folder));
  const release = { ...nodeReleases[24], checksums: nodeReleases[20].checksums };
  await expect(downloadNode(release, folder)).rejects.toThrow("doesn't have its pinned checksum");
  expect(readdirSync(folder)).toEqual([]);
});
