import { type ParsedKeyId, parseKeyId } from "#core/engine/archive/contents-index/index.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { browseCommand } from "../commands/files.ts";
import { parseRecordTypeFlag } from "../contents/record-types.ts";
import { type ExitCode, UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { toUnreadableFileError } from "../sources/archive-file.ts";
import { assertSourceFlagsHaveLatest, openArchiveArgument } from "../sources/find-archive.ts";

/** `snapkeep browse FILE`: the keys below a prefix or their export, a single value, keys by pattern, or records of a kind. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, browseCommand.flags);
  const [name = "", prefix] = requirePositionals(positionals, 1, 2, "FILE and optionally a key PREFIX");
  const { get, "get-id": getId, search, records, reveal } = values;
  const selectors = [prefix, get, getId, search, records].filter((selector) => selector !== undefined);
  if (selectors.length > 1)
    throw new UsageError("Use only one of PREFIX, --get, --get-id, --search and --records.");
  if (values.export === true && selectors.length > (prefix === undefined ? 0 : 1))
    throw new UsageError(
      "--export only works with a PREFIX, not with --get, --get-id, --search or --records.",
    );
  if (reveal === true && records === undefined) throw new UsageError("--reveal requires --records.");
  const key = parseWantedKey(get, getId);
  if (key !== undefined && (values.format ?? values.json) !== undefined) {
    throw new UsageError("--get prints the raw value and can't be combined with --format or --json.");
  }
  const kind = records === undefined ? null : parseRecordTypeFlag("records", records);
  assertSourceFlagsHaveLatest([name], values);
  const archive = await openArchiveArgument(name, values, io);
  try {
    if (values.export === true)
      return await (await import("./export.ts")).writeKvExport(archive, prefix ?? "", io);
    if (key !== undefined) return await (await import("./value.ts")).writeValue(archive, key, io);
    if (kind === "kv") throw new UsageError("To list keys, omit --records: snapkeep browse FILE [PREFIX].");
    if (kind !== null) {
      const { printRecords } = await import("./records.ts");
      return await printRecords(archive, { kind, reveal: reveal === true, format }, io);
    }
    const { printChildKeys, printMatchingKeys } = await import("./keys.ts");
    return await (search === undefined
      ? printChildKeys(archive, prefix ?? "", format, io)
      : printMatchingKeys(archive, search, format, io));
  } catch (error) {
    throw toUnreadableFileError(name, error);
  }
}

/** Accepts the key's text or the `keyId` from the JSON output. */
function parseWantedKey(text: string | undefined, id: string | undefined): ParsedKeyId | undefined {
  if (text !== undefined) return { key: Buffer.from(text), ns: null };
  if (id === undefined) return undefined;
  try {
    return parseKeyId(id);
  } catch {
    throw new UsageError("--get-id needs a keyId from the --json output.");
  }
}
