// The outer shape of an index: magic, blocks, tail (facts and directory, compressed), footer of fixed length.
import { hash } from "node:crypto";
import { crc32 } from "node:zlib";
import { type IndexSource, inflateExactly, readExactly } from "./blocks.ts";
import { ContentsIndexError, createDamagedIndexError } from "./errors.ts";
import { tailRawBytesMax } from "./limits.ts";

/** As in PNG: a byte that isn't text, and line ends that a transfer as text would change. */
export const indexMagic = Buffer.from("\x89SKI\r\n\x1a\n", "latin1");

/** Increase this with every change of the format. An index that can't be read is created again, never converted. */
const indexVersion = 3;
/** Up to 1.9. It is still read, because a new index can need the download of its archive. */
const versionWithoutValueFingerprints = 2;

export const footerBytes = 80;

/** The offsets of the footer's fields: version, the tail's position, its stored and raw length, its SHA-256, CRC. */
const at = { version: 0, position: 8, stored: 16, raw: 24, sha256: 32, crc: 64, magic: 72 } as const;

export function encodeFooter(
  position: number,
  tailStored: Uint8Array,
  tailRawBytes: number,
  hasValueFingerprints: boolean,
): Buffer {
  const footer = Buffer.alloc(footerBytes);
  footer.writeUInt32BE(hasValueFingerprints ? indexVersion : versionWithoutValueFingerprints, at.version);
  footer.writeBigUInt64BE(BigInt(position), at.position);
  footer.writeBigUInt64BE(BigInt(tailStored.length), at.stored);
  footer.writeBigUInt64BE(BigInt(tailRawBytes), at.raw);
  hash("sha256", tailStored, "buffer").copy(footer, at.sha256);
  footer.writeUInt32BE(crc32(footer.subarray(0, at.crc)), at.crc);
  indexMagic.copy(footer, at.magic);
  return footer;
}

export type Tail = {
  readonly raw: Buffer;
  /** The start of the tail, which is the end of the blocks. */
  readonly position: number;
  readonly hasValueFingerprints: boolean;
};

/**
 * Reads the footer and the tail, with two reads.
 *
 * @throws ContentsIndexError with any code
 */
export async function readTail(source: IndexSource): Promise<Tail> {
  if (source.bytes < indexMagic.length + footerBytes) {
    throw new ContentsIndexError("CUT", `A contents index has more than ${source.bytes} bytes.`);
  }
  const footerPosition = source.bytes - footerBytes;
  const footer = Buffer.from(await readExactly(source, footerPosition, footerBytes));
  if (!footer.subarray(at.magic).equals(indexMagic)) {
    throw new ContentsIndexError("NOT_AN_INDEX", "These bytes are no contents index, or its end is missing.");
  }
  if (footer.readUInt32BE(at.crc) !== crc32(footer.subarray(0, at.crc)))
    throw createDamagedIndexError("its footer is");
  const version = footer.readUInt32BE(at.version);
  if (version !== indexVersion && version !== versionWithoutValueFingerprints) {
    throw new ContentsIndexError(
      "VERSION",
      `The contents index is of version ${version}, not ${indexVersion}.`,
    );
  }
  const position = Number(footer.readBigUInt64BE(at.position));
  const storedBytes = Number(footer.readBigUInt64BE(at.stored));
  const rawBytes = Number(footer.readBigUInt64BE(at.raw));
  if (position < indexMagic.length || position + storedBytes !== footerPosition) {
    throw createDamagedIndexError("it is longer or shorter than its footer says");
  }
  if (rawBytes > tailRawBytesMax) throw new ContentsIndexError("TOO_LARGE", "The directory is too large.");
  const stored = await readExactly(source, position, storedBytes);
  const digest = hash("sha256", stored, "buffer");
  if (!digest.equals(footer.subarray(at.sha256, at.crc)))
    throw createDamagedIndexError("the checksum of its tail is wrong");
  return { raw: inflateExactly(stored, rawBytes), position, hasValueFingerprints: version === indexVersion };
}

/** Whether an index with this footer is from before values had fingerprints. */
export const isFooterWithoutValueFingerprints = (footer: Buffer): boolean =>
  footer.length === footerBytes && footer.readUInt32BE(at.version) === versionWithoutValueFingerprints;
