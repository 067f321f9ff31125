import { archiveMemberNames } from "../contract.ts";
import { ArchiveFormatError } from "../format-error.ts";

const createNotSnapshotError = (text: string) =>
  new ArchiveFormatError("NOT_A_SNAPSHOT", text, { offset: 0 });
const createRewrittenError = (text: string) => new ArchiveFormatError("REWRITTEN", text, { offset: 0 });

export const isTar = (start: Buffer): boolean => start.toString("latin1", 257, 262) === "ustar";
const createPackedFileError = (name: string) =>
  createNotSnapshotError(
    `This is ${name}, not a Consul snapshot. If it contains a snapshot, extract it first.`,
  );

/** By the first bytes of a file, in hex. */
type Beginnings = readonly (readonly [RegExp, ArchiveFormatError])[];

const unsupportedContainers: Beginnings = [
  [/^504b(0304|0506)/, createPackedFileError("a zip file")],
  [/^425a68/, createPackedFileError("a bzip2 file")],
  [/^fd377a585a00/, createPackedFileError("an xz file")],
  [/^28b52ffd/, createPackedFileError("a zstd file")],
  [/^377abcaf271c/, createPackedFileError("a 7z file")],
  [/^53616c7465645f5f/, createNotSnapshotError("This file is encrypted with openssl enc. Decrypt it first.")],
  // Also as ASCII armor. Encrypted destinations have such files.
  [
    /^(6167652d656e6372797074696f6e2e6f|2d2d2d2d2d424547494e204147452045)/,
    createNotSnapshotError("This file is encrypted with age. Decrypt it first."),
  ],
  // For a password, for a key, and as ASCII armor.
  [
    /^(8c0d04|(84..|85....)03|2d2d2d2d2d424547494e20504750204d)/,
    createNotSnapshotError("This file is encrypted with GPG. Decrypt it first."),
  ],
];

/** Whether a file has a format that can hold a snapshot, but that Snapkeep doesn't open. */
export const isUnsupportedContainer = (start: Buffer): boolean =>
  unsupportedContainers.some(([pattern]) => pattern.test(start.toString("hex", 0, 16)));

const beginnings: Beginnings = [
  // The first three bytes of a gzip file, taken for text of some code page and written as UTF-16 or UTF-8.
  [
    /^(fffe1f00....0800|feff001f....0008|(efbbbf)?1f(efbfbd|c28b|c3af|e280b9)08)/,
    createRewrittenError(
      "This file begins like an archive that was converted to UTF-8 or UTF-16 text. Copy the original again as a binary file, or download it with curl -o FILE instead of a redirection with >.",
    ),
  ],
  [
    // {"LastIndex": …}
    /^81a94c617374496e646578/,
    createNotSnapshotError(
      "This is only the state.bin from Consul's raft folder. An archive also contains meta.json and checksums. Use a file from consul snapshot save.",
    ),
  ],
  ...unsupportedContainers,
  [
    /^53514c69746520666f726d61742033/,
    createNotSnapshotError("This is an SQLite database, not a Consul snapshot."),
  ],
];

const kvExport = /^\s*\[\s*\{\s*"key"\s*:/;

/** Recognizes a file that isn't gzip by its first 512 bytes. Returns null if it is unknown. */
export function diagnoseWrongFileStart(start: Buffer): ArchiveFormatError | null {
  if (isTar(start)) {
    const name = start.toString("latin1", 0, start.indexOf(0));
    return archiveMemberNames.some((member) => name === member)
      ? createRewrittenError("This is a snapshot without its gzip compression. Run gzip FILE to fix it.")
      : createPackedFileError("a tar file");
  }
  const hex = start.toString("hex", 0, 16);
  if (kvExport.test(start.toString("utf8", 0, 512)))
    return createNotSnapshotError(
      "This is the output of consul kv export, not a snapshot. Load it with consul kv import @FILE.",
    );
  return beginnings.find(([pattern]) => pattern.test(hex))?.[1] ?? null;
}

/**
 * Snapshots of Vault and Nomad have the same structure as Consul's. An additional member or the first byte of the state
 * identifies them. A tar file with none of the three members can have a whole archive inside.
 */
export function diagnoseNonConsulArchive(
  members: readonly { readonly name: string }[],
  stateFirstByte: number | null,
): ArchiveFormatError | null {
  if (members.some(({ name }) => name === "SHA256SUMS.sealed"))
    return createNotSnapshotError(
      "This is a Vault snapshot, not a Consul snapshot. Restore it with vault operator raft snapshot restore.",
    );
  // Nomad begins with an empty map, where Consul's holds the last index.
  if (stateFirstByte === 0x80)
    return createNotSnapshotError(
      "This is a Nomad snapshot, not a Consul snapshot. Restore it with nomad operator snapshot restore.",
    );
  const hasOwnMember = members.some(({ name }) => archiveMemberNames.some((member) => name.endsWith(member)));
  return members.length === 0 || hasOwnMember ? null : createPackedFileError("a compressed tar file");
}

/** In one of 16 million damaged archives, this many line ends in a row have a CR before them by chance. */
const lineEndsMin = 3;

/** Detects whether a program put a CR before each LF, as text transfers do. */
export function createCrlfDamageDetector() {
  let last = 0;
  let count = 0;
  let isBinary = false;
  return {
    /** Reads on only until the first bare LF, which an archive has within its first few hundred bytes. */
    write(chunk: Uint8Array): void {
      for (let at = isBinary ? -1 : chunk.indexOf(10); at !== -1; at = chunk.indexOf(10, at + 1)) {
        isBinary = (at === 0 ? last : chunk[at - 1]) !== 13;
        if (isBinary) break;
        count += 1;
      }
      last = chunk.at(-1) ?? last;
    },
    conclude: (): ArchiveFormatError | null =>
      isBinary || count < lineEndsMin
        ? null
        : createRewrittenError(
            "Every LF byte in this file has a CR before it, as after a terminal or a transfer in text mode. Remove them with perl -pe 's/\\r\\n/\\n/' FILE > repaired.snap and try that file. If it fails too, copy the original again as a binary file.",
          ),
  };
}
