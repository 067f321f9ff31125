import { randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { writeArchive, writeTar } from "#testing/data/archive-writer.ts";
import { detectFileKind } from "./file-kind.ts";
import { unwrapArchives } from "./unwrap.ts";
import { verifySnapshotArchive } from "./verify-archive.ts";

const archive = writeArchive();
const text = Buffer.from("GET /healthz 200\n");
const tar = (files: Record<string, Buffer>) =>
  writeTar({ members: () => Object.entries(files).map(([name, content]) => ({ name, content })) });
const late = tar({ "noise.bin": Buffer.concat([text, randomBytes(20_000)]), "day/a": archive, b: archive });
const zip = Buffer.from("504b0304", "hex");
const nested = (count: number): Buffer => (count === 0 ? archive : gzipSync(nested(count - 1)));

it.each<[string, Buffer, object]>([
  ["a snapshot", archive, { kind: "archive" }],
  ["a snapshot that was compressed again", gzipSync(archive), { kind: "wrapped" }],
  ["a snapshot that was decompressed", writeTar(), { kind: "wrapped" }],
  ["a tar file around a snapshot", tar({ README: text, a: archive }), { kind: "wrapped" }],
  ["a .tar.gz around a snapshot", gzipSync(tar({ a: archive })), { kind: "wrapped" }],
  ["a tar file with a snapshot far behind", gzipSync(late), { kind: "other", inside: "tar" }],
  ["a broken gzip file", Buffer.from("1f8b08000000000000ffffff", "hex"), { kind: "damaged" }],
  ["a compressed log", gzipSync(text), { kind: "other", inside: "nothing" }],
  ["a zip file", zip, { kind: "other", inside: "closed" }],
  ["a snapshot in too many layers", nested(5), { kind: "other", inside: "closed" }],
  ["an empty file", Buffer.alloc(0), { text: "The file is empty." }],
  [
    "exported keys",
    gzipSync('[\n\t{\n\t\t"key": "a",\n\t\t"flags": 0'),
    { text: expect.stringContaining("consul kv export") },
  ],
])("the first bytes identify %s", (_, file, found) => {
  expect(detectFileKind(file)).toMatchObject(found);
});

/** The names of the good snapshots in a file that arrives in small pieces. */
async function snapshotsIn(file: Buffer): Promise<string[]> {
  const pieces = Array.from({ length: file.length / 700 + 1 }, (_, at) =>
    file.subarray(at * 700, at * 700 + 700),
  );
  const names: string[] = [];
  for await (const { name, found, content } of unwrapArchives(Readable.from(pieces)))
    if (found.kind === "archive" && (await verifySnapshotArchive(Readable.from([await buffer(content)]))).ok)
      names.push(name);
  return names;
}

it.each<[string, Buffer, string[]]>([
  ["gzip", nested(4), [""]],
  ["no compression", writeTar(), [""]],
  ["tar", late, ["day/a", "b"]],
  ["tar.gz", gzipSync(late), ["day/a", "b"]],
  [
    "tar around tar.gz",
    tar({ logs: gzipSync(tar({ text })), all: gzipSync(tar({ a: gzipSync(archive) })), b: archive }),
    ["all/a", "b"],
  ],
])("finds every snapshot in a file with %s", async (_, file, names) => {
  expect(await snapshotsIn(file)).toEqual(names);
});

it.each([
  ["tar", late.subarray(0, 10_000)],
  ["tar.gz", gzipSync(late).subarray(0, -4)],
  ["padded tar.gz", gzipSync(Buffer.concat([late, Buffer.alloc(1_000_000)])).subarray(0, -4)],
])("an incomplete %s file is an error, because more snapshots may have followed", async (_, file) => {
  await expect(snapshotsIn(file)).rejects.toThrow();
});

const inTars = (count: number): Buffer => (count === 0 ? archive : tar({ a: inTars(count - 1) }));

it.each<[string, Buffer, string[]]>([
  ["a snapshot in four tar files", inTars(4), ["archive"]],
  ["a snapshot in five", inTars(5), ["wrapped"]],
  ["a list of names that begins like a snapshot", Buffer.from("meta.json\0state.bin\0"), ["other"]],
  ["a folder", writeTar({ members: () => [{ name: "day/", content: Buffer.alloc(0), typeflag: "5" }] }), []],
])("unwrapping tells what is inside of %s", async (_, file, kinds) => {
  const seen: string[] = [];
  for await (const { found } of unwrapArchives(Readable.from([file]))) seen.push(found.kind);
  expect(seen).toEqual(kinds);
});
