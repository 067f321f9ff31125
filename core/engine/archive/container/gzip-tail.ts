import { ArchiveFormatError } from "../format-error.ts";

const trailerBytes = 8;
/** Only the start of the data after the trailer is kept: enough to quote an error text. */
const keptBytesMax = 1024;

export type GzipTail = {
  readonly write: (chunk: Uint8Array) => void;
  /** Compares the trailer with the inflated data. Returns a fault, or null if all is well. */
  readonly conclude: (crc: number, outputBytes: number, tailOffset: number) => ArchiveFormatError | null;
};

/** Everything after the deflate data: the CRC-32, the length, and the bytes that must not be there. */
export function createGzipTail(): GzipTail {
  const tailBuffer = Buffer.alloc(trailerBytes + keptBytesMax);
  let totalBytes = 0;
  return {
    write: (chunk) => {
      if (totalBytes < tailBuffer.length) {
        tailBuffer.set(chunk.subarray(0, tailBuffer.length - totalBytes), totalBytes);
      }
      totalBytes += chunk.length;
    },
    conclude: (crc, outputBytes, tailOffset) => {
      if (totalBytes < trailerBytes) {
        return new ArchiveFormatError("GZIP_TRUNCATED", "unexpected EOF", {
          offset: tailOffset + totalBytes,
        });
      }
      return (
        findGzipTrailerFault(tailBuffer, crc, outputBytes, tailOffset) ??
        findTrailingBytesFault(
          tailBuffer.subarray(trailerBytes, totalBytes),
          totalBytes - trailerBytes,
          tailOffset + trailerBytes,
        )
      );
    },
  };
}

function findGzipTrailerFault(
  trailer: Buffer,
  crc: number,
  outputBytes: number,
  offset: number,
): ArchiveFormatError | null {
  if (trailer.readUInt32LE(0) !== crc) {
    return new ArchiveFormatError("GZIP_CRC", "gzip: invalid checksum. The contents are damaged.", {
      offset,
    });
  }
  if (trailer.readUInt32LE(4) !== outputBytes % 2 ** 32) {
    return new ArchiveFormatError(
      "GZIP_LENGTH",
      "gzip: invalid checksum. The length in the trailer is wrong.",
      {
        offset: offset + 4,
      },
    );
  }
  return null;
}

function findTrailingBytesFault(rest: Buffer, restBytes: number, offset: number): ArchiveFormatError | null {
  if (restBytes === 0) {
    return null;
  }
  const text = rest.toString("latin1");
  if (isText(text)) {
    return new ArchiveFormatError("APPENDED_TEXT", describeAppendedText(text), { offset });
  }
  if (rest[0] === 0x1f && rest[1] === 0x8b) {
    const sentence = `A second gzip member follows the archive, ${restBytes} bytes from byte ${offset} on.`;
    return new ArchiveFormatError("GZIP_SECOND_MEMBER", sentence, { offset });
  }
  const goErrorText = restBytes < 10 ? "unexpected EOF" : "gzip: invalid header";
  const sentence = `${goErrorText}. ${restBytes} bytes follow the end of the archive at byte ${offset}.`;
  return new ArchiveFormatError("GZIP_TRAILING_BYTES", sentence, { offset });
}

const textBytesMin = 4;
/**
 * Among compressed bytes, this many printable characters in a row occur by chance in one of 100,000 truncated archives.
 */
const textAfterCutBytesMin = 12;
const quotedCharactersMax = 300;

function isText(text: string): boolean {
  return text.trim().length >= textBytesMin && /^[\t\n\r\x20-\x7e]*$/.test(text);
}

function describeAppendedText(text: string): string {
  const quoted = text.trim().slice(0, quotedCharactersMax);
  return `Consul appended an error message to the archive: "${quoted}"`;
}

/**
 * Looks for readable text at the end of a truncated archive. After its status 200, Consul can only append an error to
 * the body. Returns null if there is none. Only call this for an archive that is known to be incomplete.
 */
export function findAppendedTextFault(lastBytes: Buffer, archiveBytes: number): ArchiveFormatError | null {
  const text = /[\t\n\r\x20-\x7e]*$/.exec(lastBytes.toString("latin1"))?.[0] ?? "";
  if (text.trim().length < textAfterCutBytesMin) {
    return null;
  }
  return new ArchiveFormatError("APPENDED_TEXT", describeAppendedText(text), {
    offset: archiveBytes - text.length,
  });
}
