import { createHash } from "node:crypto";
import { createGzipReader, type GzipReader } from "../container/gzip-reader.ts";
import { findAppendedTextFault } from "../container/gzip-tail.ts";
import { freeOutputBufferIfFull } from "../container/inflater.ts";
import {
  type ArchiveFindingCode,
  type ArchiveLimits,
  defaultArchiveLimits,
  type VerifyReport,
} from "../contract.ts";
import { ArchiveFormatError } from "../format-error.ts";
import type { RecordDecoderOptions } from "../records/record-decoder.ts";
import { unwrapVisitorError } from "../records/visitor-error.ts";
import { toFindings } from "./findings.ts";
import { createCrlfDamageDetector, diagnoseNonConsulArchive, diagnoseWrongFileStart } from "./recognize.ts";
import { createTarContents, type TarContents } from "./tar-contents.ts";

/** Enough of the archive's start to recognize other formats. */
const firstBytesKept = 512;
/** Enough of the archive's end to find an error text there. */
const lastBytesKept = 1024;

export type ArchiveVerifierOptions = RecordDecoderOptions & {
  readonly limits?: Partial<ArchiveLimits>;
  /** Frees inflated bytes right after use, so visitors must not keep them. */
  readonly freesOutput?: boolean;
};

type ArchiveVerifier = Disposable & {
  /**
   * Accepts the next bytes of the archive, in pieces of any size. Don't change them afterwards. If the call returns a
   * promise, wait for it before the next one. It never rejects: problems are in the report, and after a fault the rest
   * is only hashed and counted.
   */
  readonly write: (chunk: Uint8Array) => Promise<void> | undefined;
  /** Ends the archive. Only rejects after `abort`, with a visitor's error, or because of a bug. */
  readonly end: () => Promise<VerifyReport>;
  /** Whether `end` will reject in any case, so that more bytes are useless. */
  readonly isBroken: () => boolean;
  /**
   * Frees everything immediately. Waiting writes continue, and `end` rejects. Can be called at any time and repeatedly.
   */
  readonly abort: () => void;
};

/**
 * Verifies an archive in pieces, with constant memory. A visitor gets the records before it is known whether the
 * archive is good. If the visitor throws, `end` rejects with its error.
 */
export function createArchiveVerifier(options: ArchiveVerifierOptions = {}): ArchiveVerifier {
  return new PushVerifier({ ...defaultArchiveLimits, ...options.limits }, options);
}

class PushVerifier implements ArchiveVerifier {
  readonly #limits: ArchiveLimits;
  readonly #freesOutput: boolean;
  readonly #archiveHash = createHash("sha256");
  readonly #faults: ArchiveFormatError[] = [];
  readonly #gzip: GzipReader;
  readonly #contents: TarContents;
  #archiveBytes = 0;
  #gunzippedBytes = 0;
  #firstBytes = Buffer.alloc(0);
  #lastBytes = Buffer.alloc(0);
  readonly #lineEnds = createCrlfDamageDetector();
  /** Set by `abort` and by errors that aren't findings: there will be no report. */
  #broken: { readonly reason: unknown } | null = null;

  constructor(limits: ArchiveLimits, decoding: ArchiveVerifierOptions) {
    this.#limits = limits;
    this.#freesOutput = decoding.freesOutput ?? false;
    this.#contents = createTarContents(limits, decoding, (fault) => this.#addFault(fault));
    this.#gzip = createGzipReader((output) => this.#takeOutput(output));
  }

  write = (chunk: Uint8Array): Promise<void> | undefined => {
    if (this.#broken !== null) {
      return undefined;
    }
    this.#archiveHash.update(chunk);
    this.#archiveBytes += chunk.length;
    this.#lineEnds.write(chunk);
    if (this.#firstBytes.length < firstBytesKept)
      this.#firstBytes = Buffer.concat([this.#firstBytes, chunk.subarray(0, firstBytesKept)]);
    const before = chunk.length < lastBytesKept ? this.#lastBytes : Buffer.alloc(0);
    this.#lastBytes = Buffer.concat([before, chunk.subarray(-lastBytesKept)]).subarray(-lastBytesKept);
    return this.#gzip.write(chunk);
  };

  end = async (): Promise<VerifyReport> => {
    const gzipFault = await this.#gzip.end();
    if (this.#broken !== null) {
      throw this.#broken.reason;
    }
    if (gzipFault !== null) {
      this.#addGzipFault(gzipFault);
    }
    const { metaSha256, stateSha256, stateFirstByte, ...contents } = this.#contents.end(
      gzipFault === null || !isTruncatingFault(gzipFault.code),
    );
    if (this.#faults.length > 0) {
      const recognizedFault =
        gzipFault === null
          ? diagnoseNonConsulArchive(contents.members, stateFirstByte)
          : (diagnoseWrongFileStart(this.#firstBytes) ?? this.#lineEnds.conclude());
      if (recognizedFault !== null) this.#faults.push(recognizedFault);
    }
    const findings = toFindings(this.#faults);
    return {
      ok: findings.length === 0,
      findings,
      ...contents,
      digests: { archiveSha256: this.#archiveHash.digest("hex"), metaSha256, stateSha256 },
      archiveBytes: this.#archiveBytes,
    };
  };

  isBroken = (): boolean => this.#broken !== null;

  abort = (): void => this.#break(new DOMException("The verification was aborted.", "AbortError"));

  [Symbol.dispose] = this.abort;

  #break(reason: unknown): void {
    this.#broken ??= { reason };
    this.#gzip.fail(new ArchiveFormatError("GZIP_TRUNCATED", "aborted"));
  }

  #takeOutput(output: Buffer): void {
    this.#gunzippedBytes += output.length;
    const { expansionRatioMax, expansionFreeBytes } = this.#limits;
    if (this.#gunzippedBytes > Math.max(expansionFreeBytes, this.#gzip.usedBytes() * expansionRatioMax)) {
      const text = `The archive expands to more than ${expansionRatioMax} times its size; reading stopped there.`;
      this.#gzip.fail(new ArchiveFormatError("EXPANSION_LIMIT", text, { offset: this.#gunzippedBytes }));
      return;
    }
    try {
      this.#contents.write(output);
    } catch (error) {
      this.#break(unwrapVisitorError(error));
    }
    if (this.#freesOutput) freeOutputBufferIfFull(output);
  }

  #addGzipFault(fault: ArchiveFormatError): void {
    const text = mayEndInText(fault.code) ? findAppendedTextFault(this.#lastBytes, this.#archiveBytes) : null;
    if (text !== null) {
      // The text was inflated as if it were data, so it can have caused all other findings.
      this.#faults.length = 0;
      this.#addFault(text);
    }
    this.#addFault(fault);
  }

  #addFault(fault: ArchiveFormatError): void {
    this.#faults.push(toConsulStyleError(fault, this.#contents.position()));
  }
}

/** Whether the archive started well and then broke, so that a server's error text can be at its end. */
function mayEndInText(code: ArchiveFindingCode): boolean {
  return code === "GZIP_DATA" || code === "GZIP_TRUNCATED" || code === "GZIP_CRC" || code === "GZIP_LENGTH";
}

const codesThatHideTheRest: ReadonlySet<ArchiveFindingCode> = new Set([
  "EMPTY",
  "GZIP_HEADER",
  "GZIP_DATA",
  "GZIP_TRUNCATED",
  "EXPANSION_LIMIT",
  "GZIP_SECOND_MEMBER",
]);

/** Whether a part of the tar is missing, so that its missing end isn't a new finding. */
function isTruncatingFault(code: ArchiveFindingCode): boolean {
  return codesThatHideTheRest.has(code);
}

/** Consul's text before the error, which depends on what it was reading. */
function describeReadFailure(position: string): string {
  switch (position) {
    case "header":
      return "failed reading snapshot: ";
    case "meta.json":
      return "failed to read snapshot metadata: ";
    case "state.bin":
      return "failed to read or write snapshot data: ";
    case "SHA256SUMS":
      return "failed to read snapshot hashes: ";
    default:
      // After the tar, the error stands alone.
      return "";
  }
}

/**
 * Describes a fault of the outer layers as Consul would at this position of the tar (`position` comes from a tar walker).
 * Faults with their own text stay unchanged.
 */
function toConsulStyleError(fault: ArchiveFormatError, position: string): ArchiveFormatError {
  const text = describeLikeConsul(fault, position);
  return text === null ? fault : new ArchiveFormatError(fault.code, text, fault);
}

function describeLikeConsul(fault: ArchiveFormatError, position: string): string | null {
  switch (fault.code) {
    case "GZIP_TRUNCATED":
    case "TAR_TRUNCATED":
      return fault.message === "unexpected EOF"
        ? `${describeReadFailure(position)}unexpected EOF. It breaks off at byte ${fault.offset}.`
        : null;
    case "GZIP_DATA":
      return `${describeReadFailure(position)}flate: corrupt input (${fault.message}).`;
    default:
      return null;
  }
}
