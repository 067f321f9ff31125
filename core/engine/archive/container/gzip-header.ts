import { crc32 } from "node:zlib";
import { ArchiveFormatError } from "../format-error.ts";

/** Consul's own header has 10 bytes; `gzip` adds a file name. A longer header is refused. */
const gzipHeaderBytesMax = 4 * 1024;

const fixedBytes = 10;
const flagHeaderCrc = 0x02;
const flagExtra = 0x04;
const flagName = 0x08;
const flagComment = 0x10;
const flagsReserved = 0xe0;
/** The two bytes at the start of every gzip file, and deflate, the only compression method. */
const start = Buffer.from([0x1f, 0x8b, 8]);

/** If a text came instead of an archive, wait for this many bytes to quote it. */
const quotedBytesMax = 200;

/**
 * Parses the header of a gzip member (RFC 1952) at the start of `bytes` and returns its length, or null if more bytes
 * are needed. Time, extra flags, operating system and name are ignored: they differ between compressors and don't
 * affect the contents.
 *
 * @throws ArchiveFormatError GZIP_HEADER
 */
export function measureGzipHeader(bytes: Buffer): number | null {
  if (!hasGzipStart(bytes)) {
    if (bytes.length < quotedBytesMax) {
      return null;
    }
    throw createInvalidHeaderError(describeLeadingText(bytes));
  }
  if (bytes.length < fixedBytes) {
    return null;
  }
  const flags = bytes.readUInt8(3);
  if (flags & flagsReserved) {
    throw createInvalidHeaderError(" It has unknown gzip flags.");
  }
  const end = findHeaderEnd(bytes, flags);
  if (end === null && bytes.length > gzipHeaderBytesMax) {
    throw createInvalidHeaderError(` It has more than ${gzipHeaderBytesMax} bytes.`);
  }
  return end;
}

/** Explains an archive that ended within its header: it is empty, truncated, or something else. */
export function createShortHeaderError(bytes: Buffer): ArchiveFormatError {
  if (bytes.length === 0) {
    return new ArchiveFormatError("EMPTY", "failed to decompress snapshot: EOF. The archive is empty.", {
      offset: 0,
    });
  }
  const eofText = "failed to decompress snapshot: unexpected EOF.";
  if (hasGzipStart(bytes)) {
    return new ArchiveFormatError("GZIP_TRUNCATED", eofText, { offset: bytes.length });
  }
  // Go reads ten bytes before it checks them.
  return bytes.length < fixedBytes
    ? new ArchiveFormatError("GZIP_HEADER", eofText + describeLeadingText(bytes), { offset: 0 })
    : createInvalidHeaderError(describeLeadingText(bytes));
}

function hasGzipStart(bytes: Buffer): boolean {
  return bytes.subarray(0, start.length).equals(start.subarray(0, bytes.length));
}

function findHeaderEnd(bytes: Buffer, flags: number): number | null {
  let end = fixedBytes;
  if (flags & flagExtra) {
    if (bytes.length < end + 2) {
      return null;
    }
    end += 2 + bytes.readUInt16LE(end);
  }
  for (const flag of [flagName, flagComment]) {
    if (flags & flag) {
      const zero = bytes.indexOf(0, end);
      if (zero === -1) {
        return null;
      }
      end = zero + 1;
    }
  }
  if (flags & flagHeaderCrc) {
    if (bytes.length < end + 2) {
      return null;
    }
    if (bytes.readUInt16LE(end) !== (crc32(bytes.subarray(0, end)) & 0xffff)) {
      throw createInvalidHeaderError(" Its checksum is wrong.");
    }
    end += 2;
  }
  return bytes.length < end ? null : end;
}

/** Quotes the text that came instead of an archive, such as a server's response or a proxy's page. */
function describeLeadingText(bytes: Buffer): string {
  const [text = ""] = /^[\t\n\r\x20-\x7e]*/.exec(bytes.toString("latin1", 0, quotedBytesMax)) ?? [];
  return text.length < Math.min(bytes.length, 16) ? "" : ` It begins with text: "${text.trim()}"`;
}

function createInvalidHeaderError(reason: string): ArchiveFormatError {
  return new ArchiveFormatError(
    "GZIP_HEADER",
    `failed to decompress snapshot: gzip: invalid header.${reason}`,
    {
      offset: 0,
    },
  );
}
