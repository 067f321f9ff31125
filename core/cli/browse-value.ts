import { isSameNamespace, keyIdIn, type WantedKey } from "#core/engine/archive/contents-index/index.ts";
import { verifyArchive } from "#core/engine/archive/index.ts";
import { namespaceWords } from "#core/inspect/contents/names.ts";
import type { ArchiveFile } from "./archive-file.ts";
import { type ExitCode, exitCodes, UsageError } from "./exit.ts";
import { complainOfFindings } from "./findings-text.ts";
import type { CommandIo } from "./io.ts";
import { formatBytes } from "./numbers.ts";
import { visible } from "./visible-text.ts";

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
export async function writeValue(archive: ArchiveFile, wanted: WantedKey, io: CommandIo): Promise<ExitCode> {
  const namespaces = new Map<string, KeyMatch>();
  const report = await verifyArchive(archive.open(), {
    values: true,
    visitor: {
      kv: ({ key, value, valueBytes, partition, namespace }) => {
        if (!wanted.key.equals(key)) return;
        const found = { partition, namespace, value: value && Buffer.from(value), valueBytes };
        if (wanted.ns === null || isSameNamespace(wanted.ns, found))
          namespaces.set(namespaceWords(found), found);
      },
    },
  });
  io.progress.hide();
  if (!report.ok) {
    await complainOfFindings(io, archive.name, report);
    return exitCodes.found;
  }
  const { value, valueBytes } = theOnly([...namespaces.values()], wanted.key);
  if (value === null && valueBytes > 0) {
    throw new UsageError(`The value is too large to decode (${formatBytes(valueBytes)}).`);
  }
  await io.out.write(value ?? "");
  return exitCodes.fine;
}

function theOnly([found, ...others]: readonly KeyMatch[], key: Buffer): KeyMatch {
  const name = visible(key.toString("utf8"));
  if (found === undefined) throw new UsageError(`Key ${name} isn't in this snapshot.`);
  if (others.length === 0) return found;
  const id = key.toString("base64url");
  const ways = [found, ...others].map(
    (one) => `  --get-id ${keyIdIn(id, one)}  ${visible(namespaceWords(one))}`,
  );
  throw new UsageError(`Key ${name} exists ${ways.length} times. Choose one:\n${ways.join("\n")}`);
}
