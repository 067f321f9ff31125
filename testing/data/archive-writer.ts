// Writes snapshot archives for tests, both like Consul and with all kinds of errors, in memory. It shares no code with
// core/engine/archive, so that the same misunderstanding can't hide in both.
import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";

/** The supported msgpack values. In Consul's old format, a Buffer and a string are the same. */
export type MsgpackValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | Buffer
  | Encoded
  | readonly MsgpackValue[]
  | { readonly [key: string]: MsgpackValue };

/** A value that is already msgpack, for special forms: a map whose keys aren't text, or a longer encoding. */
export class Encoded {
  readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }
}

export type TestRecord = { readonly type: number; readonly value: MsgpackValue };

export type TestMember = {
  readonly name: string;
  readonly content: Buffer;
  /** The tar's type flag: "0" for a regular file, "5" for a folder, "x" for a PAX header. */
  readonly typeflag?: string;
  /** The size in the header, if it should differ from the content's. */
  readonly claimedBytes?: number;
  /** Fills the last block. Default: zeros. */
  readonly paddingByte?: number;
};

export type StateRecipe = { readonly lastIndex?: number; readonly records?: readonly TestRecord[] };

export type TarRecipe = StateRecipe & {
  /** The bytes of state.bin, instead of a header and `records`. */
  readonly state?: Buffer;
  /** Fields of meta.json to replace or add. */
  readonly meta?: Readonly<Record<string, unknown>>;
  /** The text of meta.json, instead of the default. */
  readonly metaText?: string | Buffer;
  /** Changes the correct text of SHA256SUMS. */
  readonly sums?: (right: string) => string;
  /** Changes the correct list of members: reorder, remove, add or change them. */
  readonly members?: (right: readonly TestMember[]) => readonly TestMember[];
  /** Changes a header block after its checksum was written. */
  readonly header?: (name: string, block: Buffer) => void;
  /** Zero blocks at the end; Consul writes 2. */
  readonly endBlocks?: number;
  /** Bytes behind the end blocks. */
  readonly tarSuffix?: Buffer;
  /** GNU tar fills up its output to a multiple of 10,240. */
  readonly padTo?: number;
};

export type ArchiveRecipe = TarRecipe & {
  /** Bytes behind the gzip member. */
  readonly suffix?: Buffer;
  /** The length to cut the archive to. */
  readonly cutTo?: number;
  readonly gzipLevel?: number;
};

const sampleRecords: readonly TestRecord[] = [
  {
    type: 0,
    value: {
      Address: "127.0.0.1",
      Datacenter: "dc1",
      Node: "consul-1",
      NodeMeta: null,
      SkipNodeUpdate: false,
    },
  },
  { type: 2, value: kvsEntry("app/config", Buffer.from("v1"), 12) },
  { type: 2, value: kvsEntry("app/name", Buffer.from("snapkeep"), 13) },
  { type: 16, value: { Key: "kvs", Value: 13 } },
  { type: 29, value: { ChunkMap: {} } },
];

export function kvsEntry(key: string, value: Buffer, index: number): Record<string, MsgpackValue> {
  return {
    CreateIndex: index,
    Flags: 0,
    Key: key,
    LockIndex: 0,
    ModifyIndex: index,
    Session: "",
    Value: value,
  };
}

/** A complete archive, compressed like Go does. */
export function writeArchive(recipe: ArchiveRecipe = {}): Buffer {
  return gzipAsGo(writeTar(recipe), recipe);
}

export function gzipAsGo(contents: Buffer, { suffix, cutTo, gzipLevel }: ArchiveRecipe = {}): Buffer {
  const gzipped = gzipSync(contents, { level: gzipLevel ?? 6 });
  // Go sets the extra flags to 0 and the operating system to unknown.
  gzipped[8] = 0;
  gzipped[9] = 0xff;
  return Buffer.concat([gzipped, suffix ?? Buffer.alloc(0)]).subarray(0, cutTo);
}

export function writeTar(recipe: TarRecipe = {}): Buffer {
  const right = rightMembers(recipe);
  const members = recipe.members?.(right) ?? right;
  const blocks = members.flatMap((member) => tarMember(member, recipe.header));
  blocks.push(Buffer.alloc(512 * (recipe.endBlocks ?? 2)), recipe.tarSuffix ?? Buffer.alloc(0));
  const tar = Buffer.concat(blocks);
  const missingBytes =
    recipe.padTo === undefined ? 0 : (recipe.padTo - (tar.length % recipe.padTo)) % recipe.padTo;
  return missingBytes === 0 ? tar : Buffer.concat([tar, Buffer.alloc(missingBytes)]);
}

export function writeState({ lastIndex = 13, records = sampleRecords }: StateRecipe = {}): Buffer {
  const parts = [encodeMsgpack({ LastIndex: lastIndex })];
  for (const { type, value } of records) {
    parts.push(Buffer.from(String.fromCharCode(type) + pack(value), "latin1"));
  }
  return Buffer.concat(parts);
}

function rightMembers(recipe: TarRecipe): readonly TestMember[] {
  const state = recipe.state ?? writeState(recipe);
  const metaText = recipe.metaText ?? `${JSON.stringify({ ...usualMeta(state), ...recipe.meta })}\n`;
  const meta = typeof metaText === "string" ? Buffer.from(metaText) : metaText;
  const rightSums = `${sha256(meta)}  meta.json\n${sha256(state)}  state.bin\n`;
  return [
    { name: "meta.json", content: meta },
    { name: "state.bin", content: state },
    { name: "SHA256SUMS", content: Buffer.from(recipe.sums?.(rightSums) ?? rightSums) },
  ];
}

function usualMeta(state: Buffer): Readonly<Record<string, unknown>> {
  return {
    Version: 1,
    ID: "2-13-1602222343947",
    Index: 13,
    Term: 2,
    Peers: "ka4xMjcuMC4wLjE6ODMwMA==",
    Configuration: { Servers: [{ Suffrage: 0, ID: "a577b288", Address: "127.0.0.1:8300" }] },
    ConfigurationIndex: 1,
    Size: state.length,
  };
}

function sha256(bytes: Buffer): string {
  return createHash("sha256").update(bytes).digest("hex");
}

function tarMember(member: TestMember, change: TarRecipe["header"]): Buffer[] {
  const block = Buffer.alloc(512);
  const claimedBytes = member.claimedBytes ?? member.content.length;
  block.write(member.name, 0, 100, "utf8");
  block.write("0000600\x000000000\x000000000\0", 100, "latin1");
  block.write(`${claimedBytes.toString(8).padStart(11, "0")}\x0014574357351\0`, 124, "latin1");
  block.write(`        ${member.typeflag ?? "0"}`, 148, "latin1");
  block.write("ustar\x0000", 257, "latin1");
  block.write("0000000\x000000000\0", 329, "latin1");
  signTarHeader(block);
  change?.(member.name, block);
  const paddingBytes = (512 - (member.content.length % 512)) % 512;
  return [block, member.content, Buffer.alloc(paddingBytes, member.paddingByte ?? 0)];
}

/** Writes a valid checksum for a changed header, so that only the change is wrong. */
export function signTarHeader(block: Buffer): void {
  block.fill(" ", 148, 156);
  const sum = block.reduce((total, byte) => total + byte, 0);
  block.write(`${sum.toString(8).padStart(6, "0")}\0 `, 148, "latin1");
}

/** Encodes in the old form of msgpack that Consul writes: no str8, no bin, no ext. */
export function encodeMsgpack(value: MsgpackValue): Buffer {
  return Buffer.from(pack(value), "latin1");
}

/** Returns one character per byte, because strings are joined much faster than buffers. */
function pack(value: MsgpackValue): string {
  if (value === null) {
    return "\xc0";
  }
  switch (typeof value) {
    case "boolean":
      return value ? "\xc3" : "\xc2";
    case "bigint":
      return packInteger(value);
    case "number":
      return Number.isSafeInteger(value) ? packInteger(BigInt(value)) : packFloat(value);
    case "string":
      return packRaw(/[^ -~]/.test(value) ? Buffer.from(value).toString("latin1") : value);
    default:
      if (value instanceof Encoded) {
        return value.bytes.toString("latin1");
      }
      return Buffer.isBuffer(value) ? packRaw(value.toString("latin1")) : packContainer(value);
  }
}

function packContainer(value: readonly MsgpackValue[] | { readonly [key: string]: MsgpackValue }): string {
  if (isList(value)) {
    return lead(value.length, 15, 0x90, 0xdc) + value.map(pack).join("");
  }
  const entries = Object.entries(value).map(([key, item]) => pack(key) + pack(item));
  return lead(entries.length, 15, 0x80, 0xde) + entries.join("");
}

function isList(value: object): value is readonly MsgpackValue[] {
  return Array.isArray(value);
}

function packRaw(bytes: string): string {
  return lead(bytes.length, 31, 0xa0, 0xda) + bytes;
}

/**
 * The first byte and the length: in one byte up to `smallMax`, otherwise 16 bits after `wide`, or 32 bits after the
 * next one.
 */
function lead(length: number, smallMax: number, small: number, wide: number): string {
  if (length <= smallMax) {
    return String.fromCharCode(small + length);
  }
  const bytes = Buffer.alloc(length < 0x10000 ? 3 : 5, length < 0x10000 ? wide : wide + 1);
  bytes.writeUIntBE(length, 1, bytes.length - 1);
  return bytes.toString("latin1");
}

function packFloat(value: number): string {
  const bytes = Buffer.alloc(9, 0xcb);
  bytes.writeDoubleBE(value, 1);
  return bytes.toString("latin1");
}

function packInteger(value: bigint): string {
  if (value >= -32n && value < 128n) {
    return String.fromCharCode(Number(value & 0xffn));
  }
  const power = [0, 1, 2, 3].find((size) =>
    value >= 0n ? value < 1n << BigInt(8 << size) : value >= -(1n << BigInt((8 << size) - 1)),
  );
  if (power === undefined) {
    throw new RangeError(`${value} does not fit 64 bits.`);
  }
  const hex = BigInt.asUintN(8 << power, value)
    .toString(16)
    .padStart(2 << power, "0");
  return String.fromCharCode((value < 0n ? 0xd0 : 0xcc) + power) + Buffer.from(hex, "hex").toString("latin1");
}
