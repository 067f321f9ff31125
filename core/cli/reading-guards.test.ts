import { expect, it } from "vitest";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";

const archive = writeArchive({ records: [{ type: 2, value: kvsEntry("app/name", Buffer.from("shop"), 9) }] });
const run = (line: string, content: Buffer) => runHere(folderWith({ "a.snap": content }), line.split(" "));

it.each([
  "verify a.snap",
  "inspect a.snap",
  "diff a.snap a.snap",
  "browse a.snap",
  "browse a.snap --get app/name",
  "browse a.snap --export",
  "browse a.snap --records node",
])("%s ends with 0 only if the archive is complete", async (line) => {
  expect(await run(line, archive)).toMatchObject({ code: 0 });
  expect(await run(line, archive.subarray(0, -4))).toMatchObject({ code: 1 });
});

it.each([
  "verify a.snap --cluster prod",
  "verify a.snap --datacenter dc2",
  "inspect a.snap --in older",
  "diff a.snap a.snap --in older",
  "browse a.snap --in older",
  "drill a.snap --in older",
])("%s is refused, because the flag only works with latest", async (line) => {
  expect(await run(line, Buffer.alloc(0))).toMatchObject({
    code: 2,
    out: "",
    errors: expect.stringContaining("only works with latest"),
  });
});

it.each<[string, number]>([
  ["verify good.snap good.snap", 0],
  ["verify cut.snap good.snap", 1],
  ["verify gone.snap good.snap", 2],
  ["verify gone.snap cut.snap", 2],
])("%s ends with its worst result, %i", async (line, code) => {
  const folder = folderWith({ "good.snap": archive, "cut.snap": archive.subarray(0, -4) });
  expect(await runHere(folder, line.split(" "))).toMatchObject({ code });
});

it.each(["app//name", "app/\nname"])("an export that leaves out the key %j ends with 1", async (key) => {
  const records = [{ type: 2, value: kvsEntry(key, Buffer.from("shop"), 9) }];
  expect(await run("browse a.snap --export", writeArchive({ records }))).toMatchObject({
    code: 1,
    out: "[]\n",
  });
});
