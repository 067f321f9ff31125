import {
  isSameNamespace,
  type ParsedKeyId,
  toNamespacedKeyId,
} from "#core/engine/archive/contents-index/index.ts";
import { verifySnapshotArchive } from "#core/engine/archive/index.ts";
import { formatNamespace } from "#core/inspect/contents/names.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";

type KeyMatch = {
  readonly partition: string;
  readonly namespace: string;
  readonly value: Buffer | null;
  readonly valueBytes: number;
};

/**
 * Writes only the bytes of one value, after the whole archive is verified. For a repeated key, this is the last value,
 * as after a restore.
 * @throws UsageError if several Enterprise namespaces have the key and none is selected
 */
export async function writeValue(
  archive: ArchiveFile,
  wantedKey: ParsedKeyId,
  io: CommandIo,
): Promise<ExitCode> {
  const namespaces = new Map<string, KeyMatch>();
  const report = await verifySnapshotArchive(archive.open(), {
    values: true,
    visitor: {
      kv: ({ key, value, valueBytes, partition, namespace }) => {
        if (!wantedKey.key.equals(key)) return;
        const match = { partition, namespace, value: value && Buffer.from(value), valueBytes };
        if (wantedKey.ns === null || isSameNamespace(wantedKey.ns, match))
          namespaces.set(formatNamespace(match), match);
      },
    },
  });
  io.progress.hide();
  if (!report.ok) {
    await printArchiveFindings(io, archive.name, report);
    return exitCodes.found;
  }
  const { value, valueBytes } = requireSingleMatch([...namespaces.values()], wantedKey.key);
  if (value === null && valueBytes > 0) {
    throw new UsageError(`The value is too large to decode (${formatBinaryBytes(valueBytes)}).`);
  }
  await io.out.write(value ?? "");
  return exitCodes.fine;
}

function requireSingleMatch([firstMatch, ...otherMatches]: readonly KeyMatch[], key: Buffer): KeyMatch {
  const name = escapeForTerminal(key.toString("utf8"));
  if (firstMatch === undefined) throw new UsageError(`Key ${name} isn't in this snapshot.`);
  if (otherMatches.length === 0) return firstMatch;
  const id = key.toString("base64url");
  const choices = [firstMatch, ...otherMatches].map(
    (match) => `  --get-id ${toNamespacedKeyId(id, match)}  ${escapeForTerminal(formatNamespace(match))}`,
  );
  throw new UsageError(`Key ${name} exists ${choices.length} times. Choose one:\n${choices.join("\n")}`);
}
