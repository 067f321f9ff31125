import { expect, it } from "vitest";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { runHere } from "#testing/fixtures/command-fixture.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";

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
])("%s judges no archive, because the user may mean another one", async (line) => {
  expect(await run(line, Buffer.alloc(0))).toMatchObject({
    code: 2,
    out: "",
    errors: expect.stringContaining("only works with latest"),
  });
});
