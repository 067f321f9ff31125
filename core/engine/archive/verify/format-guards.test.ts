// Archives whose checksums all match, so that only one condition keeps each from being called good.
// `testing/data/broken-archives.ts` has the kinds of damage that are compared with Consul.
import { Readable } from "node:stream";
import { crc32 } from "node:zlib";
import { expect, it } from "vitest";
import { Encoded, type MsgpackValue, writeArchive, writeState } from "#testing/data/archive-writer.ts";
import { decodeStateRecord } from "../records/record-decoder.ts";
import { verifySnapshotArchive } from "./verify-archive.ts";

const bytesOf = (text: string) => Buffer.from(text, "latin1");
const encoded = (text: string) => new Encoded(bytesOf(text));
const stateBytes = writeState().length;

/** "good", or the code of the first finding. */
async function resultOf(archive: Buffer): Promise<string | undefined> {
  const { ok, findings } = await verifySnapshotArchive(Readable.from([archive]), {
    limits: { recordValuesMax: 100 },
  });
  return ok ? "good" : findings[0]?.code;
}

const gzipHeader = (flags: number) => Buffer.from([0x1f, 0x8b, 8, flags, 0, 0, 0, 0, 0, 0xff]);
const gzipBody = writeArchive().subarray(10);
const headerChecksum = Buffer.alloc(2);
headerChecksum.writeUInt16LE(crc32(gzipHeader(0x02)) & 0xffff);

it.each([
  ["its checksum", "good", [gzipHeader(0x02), headerChecksum, gzipBody]],
  ["a wrong checksum", "GZIP_HEADER", [gzipHeader(0x02), Buffer.alloc(2), gzipBody]],
  ["a reserved flag", "GZIP_HEADER", [gzipHeader(0x20), gzipBody]],
  ["a name without an end", "GZIP_HEADER", [gzipHeader(0x08), Buffer.alloc(5_000, "a")]],
])("a gzip header with %s: %s", async (_, result, parts) => {
  expect(await resultOf(Buffer.concat(parts))).toBe(result);
});

/** A PAX record begins with its own length. Leading zeros fill it up. */
function paxRecord(size: number, length = 30): string {
  const start = `${length} size=`;
  return `${start}${String(size).padStart(length - start.length - 1, "0")}\n`;
}

it.each([
  ["has the size", "good", [paxRecord(stateBytes)]],
  ["follows another", "TAR_HEADER", [paxRecord(1), paxRecord(stateBytes)]],
  ["is too long", "TAR_HEADER", [paxRecord(stateBytes, 1_025)]],
  ["has a size of 2^53", "TAR_HEADER", [paxRecord(2 ** 53)]],
])("a PAX header that %s: %s", async (_, result, records) => {
  const headers = records.map((record) => ({
    name: "PaxHeaders.0",
    typeflag: "x",
    content: bytesOf(record),
  }));
  expect(await resultOf(writeArchive({ members: (all) => all.toSpliced(1, 0, ...headers) }))).toBe(result);
});

const server = { Suffrage: 0, ID: "a", Address: "127.0.0.1:8300" };
const metaWith = (change: object) =>
  JSON.stringify({ Version: 1, ID: "2-13-1", Index: 13, Term: 2, Size: stateBytes, ...change });
const withServers = (Servers: unknown) => metaWith({ Configuration: { Servers } });

it.each([
  ["one server", "good", withServers([server])],
  ["a byte that isn't UTF-8", "META_INVALID", metaWith({ ID: "\xff" })],
  ["a byte order mark", "META_INVALID", `\xef\xbb\xbf${metaWith({})}`],
  ["only null", "META_INVALID", "null"],
  ["a number as its ID", "META_INVALID", metaWith({ ID: 7 })],
  ["peers that aren't base64", "META_INVALID", metaWith({ Peers: "?" })],
  ["a list as its configuration", "META_INVALID", metaWith({ Configuration: [] })],
  ["a server outside a list", "META_INVALID", withServers(server)],
  ["null as a server", "META_INVALID", withServers([null])],
  ["an unknown suffrage", "META_INVALID", withServers([{ ...server, Suffrage: 3 }])],
])("meta.json with %s: %s", async (_, result, text) => {
  expect(await resultOf(writeArchive({ metaText: bytesOf(text) }))).toBe(result);
});

it.each([
  ["2^53 - 1", "good", "\xcf\0\x1f\xff\xff\xff\xff\xff\xff"],
  ["2^53", "RECORD_INVALID", "\xcf\0\x20\0\0\0\0\0\0"],
  ["a boolean", "RECORD_INVALID", "\xc3"],
  ["negative", "RECORD_INVALID", "\xff"],
])("a last index that is %s: %s", async (_, result, index) => {
  expect(await resultOf(writeArchive({ state: bytesOf(`\x81\xa9LastIndex${index}`) }))).toBe(result);
});

const recordTypes = { key: 2, token: 17, peering: 35 };
/** Field 100 of a protobuf message, with the value 1. */
const unknownField = "\xa0\x06\x01";

it.each<[keyof typeof recordTypes, string, string, MsgpackValue]>([
  ["key", "with signed flags", "good", { Key: "a", Flags: encoded("\xd0\x01") }],
  ["key", "with negative flags", "RECORD_UNDECODABLE", { Key: "a", Flags: -100 }],
  ["key", "with an unknown field that isn't msgpack", "RECORD_INVALID", { Key: "a", Other: encoded("\xc1") }],
  ["token", "without a time", "good", { CreateTime: null }],
  ["token", "with a map as its time", "RECORD_UNDECODABLE", { CreateTime: {} }],
  ["token", "with an extension as its time", "RECORD_UNDECODABLE", { CreateTime: encoded("\xd4\x01\0") }],
  ["peering", "with an unknown field", "good", bytesOf(unknownField)],
  ["peering", "with too many fields", "RECORD_LIMIT", bytesOf(unknownField.repeat(101))],
  ["peering", "with a field number of 2^29", "RECORD_UNDECODABLE", bytesOf("\x80\x80\x80\x80\x10\x01")],
  ["peering", "that is nil", "RECORD_UNDECODABLE", null],
])("a %s %s: %s", async (kind, _, result, value) => {
  expect(await resultOf(writeArchive({ records: [{ type: recordTypes[kind], value }] }))).toBe(result);
});

it("a single key isn't decoded if it is truncated", () => {
  expect(() => decodeStateRecord(bytesOf("\x02\x81\xa3Key\xa2a"))).toThrow("no value of its kind");
});

it("a verification that is aborted after the last byte has no report", async () => {
  const stopping = new AbortController();
  async function* source() {
    yield writeArchive();
    stopping.abort(new Error("stopped"));
  }
  await expect(verifySnapshotArchive(source(), { signal: stopping.signal })).rejects.toThrow("stopped");
});
