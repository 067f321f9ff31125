import type { Difference } from "#core/engine/archive/compare/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { diffCommand } from "../commands/files.ts";
import { parseRecordTypeFlag } from "../contents/record-types.ts";
import { UsageError } from "../exit.ts";
import { assertSourceFlagsHaveLatest, type SourceFlags } from "../sources/find-archive.ts";

/** The arguments of `snapkeep diff`. */
export type DiffCommandOptions = {
  readonly a: string;
  readonly b: string;
  readonly source: SourceFlags;
  readonly format: "pretty" | "json" | "jsonl";
  /** Empty for all. */
  readonly kinds: ReadonlySet<RecordKind>;
  /** Only keys with this prefix, and no other records. */
  readonly prefix: Buffer | null;
  readonly includeChurn: boolean;
  readonly values: boolean;
  readonly reveal: boolean;
};

/** @throws UsageError */
export function parseDiffOptions(args: readonly string[]): DiffCommandOptions {
  const { values, positionals, format } = parseArgumentsWithFormat(args, diffCommand.flags);
  const [a = "", b = ""] = requirePositionals(positionals, 2, 2, "two files, A and B");
  if (a === "-" && b === "-") throw new UsageError("Only one of A and B can be stdin.");
  assertSourceFlagsHaveLatest([a, b], values);
  const options: DiffCommandOptions = {
    a,
    b,
    source: values,
    format,
    kinds: new Set((values.type ?? []).map((name) => parseRecordTypeFlag("type", name))),
    prefix: values.prefix === undefined ? null : Buffer.from(values.prefix),
    includeChurn: values["include-churn"] === true,
    values: values.values === true,
    reveal: values.reveal === true,
  };
  if (options.reveal && !options.values) throw new UsageError("--reveal requires --values.");
  if (options.prefix !== null && options.kinds.size > 0 && !options.kinds.has("kv")) {
    throw new UsageError("--prefix only works for keys. Omit --type or use --type kv.");
  }
  return options;
}

/** Whether the arguments select a difference. */
export function isSelectedDifference({ kinds, prefix }: DiffCommandOptions, difference: Difference): boolean {
  if (prefix === null) return kinds.size === 0 || kinds.has(difference.kind);
  return difference.kind === "kv" && prefix.equals(difference.key.subarray(0, prefix.length));
}
