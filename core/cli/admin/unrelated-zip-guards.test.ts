import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { writeZip } from "#testing/data/zip-writer.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { isUnrelatedZip } from "./unrelated-zip.ts";

const folder = makeTempFolder("snapkeep-zip-");
afterAll(() => removeTempFolder(folder));

const config = { "etc/": "", "etc/consul.hcl": "server = true" };
const withArchive = { ...config, monday: writeArchive() };

function withCount(zip: Buffer, count: number): Buffer {
  zip.writeUInt16LE(count, zip.length - 12);
  return zip;
}

it.each<[string, boolean, Buffer]>([
  ["compressed text", true, writeZip(config)],
  ["stored text", true, writeZip(config, { method: 0 })],
  ["no members", true, writeZip({})],
  ["a compressed archive of any name", false, writeZip(withArchive)],
  ["a stored archive", false, writeZip(withArchive, { method: 0 })],
  ["an emptied archive", false, writeZip({ "monday.snap": "" })],
  ["another zip file", false, writeZip({ inner: writeZip(withArchive) })],
  ["encrypted members", false, writeZip(config, { flags: 1 })],
  ["an unknown compression", false, writeZip(config, { method: 12 })],
  ["more members than it counts", false, withCount(writeZip(withArchive), 2)],
  ["a missing end", false, writeZip(config).subarray(0, -30)],
])("a zip file with %s is unrelated: %s", async (_, isUnrelated, zip) => {
  const file = path.join(folder, "one.zip");
  writeFileSync(file, zip);
  expect(await isUnrelatedZip(file)).toBe(isUnrelated);
});
