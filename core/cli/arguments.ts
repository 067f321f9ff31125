import { type ParseArgsConfig, parseArgs } from "node:util";
import { toErrorCode, toErrorMessage } from "#core/kernel/errors.ts";
import { UsageError } from "./exit.ts";

// Node's own parser supports everything that the commands need: `--a=b`, `--`, repeated and unknown flags.

type Flags = NonNullable<ParseArgsConfig["options"]>;

/**
 * Parses the flags and arguments of a command.
 *
 * @throws UsageError if a flag is unknown, or has a missing, unexpected or second value
 */
export function parseArguments<const Options extends Flags>(args: readonly string[], options: Options) {
  try {
    const { tokens, ...parsed } = parseArgs({
      args: [...args],
      options,
      allowPositionals: true,
      tokens: true,
    });
    assertSingleTargetValues(tokens, options);
    return parsed;
  } catch (error) {
    if (!toErrorCode(error).startsWith("ERR_PARSE_ARGS")) throw error;
    // Removes Node's advice about names that start with a dash, which is in our help.
    throw new UsageError(`${toErrorMessage(error).split(". ")[0]?.replace(/\.$/, "")}.`);
  }
}

/** Flags that say what a command works on. */
const targetFlags = [
  "cluster",
  "datacenter",
  "dc",
  "in",
  "role",
  "folder",
  "prefix",
  "kv-filter",
  "get",
  "get-id",
  "search",
  "records",
];

/** Node's parser keeps the last of two values, and the command would do half of what was asked. */
function assertSingleTargetValues(
  tokens: readonly { kind: string; name?: string; value?: string }[],
  options: Flags,
): void {
  for (const flag of targetFlags.filter((name) => options[name]?.multiple !== true)) {
    const values = new Set(tokens.filter(({ name }) => name === flag).map(({ value }) => value));
    if (values.size > 1) throw new UsageError(`--${flag} takes one value. Run the command once for each.`);
  }
}

/** @throws UsageError if the value isn't one of the choices */
export function parseChoiceFlag<const Choice extends string>(
  flag: string,
  value: string | undefined,
  choices: readonly Choice[],
  fallback: Choice,
): Choice {
  if (value === undefined) return fallback;
  const match = choices.find((choice) => choice === value);
  if (match !== undefined) return match;
  throw new UsageError(`Invalid value '${value}' for --${flag}. Use ${choices.join(", ")}.`);
}

/** Also returns the output format. `--json` is the same as `--format json`. @throws UsageError */
export function parseArgumentsWithFormat<
  const Options extends Flags & { format: { choices: readonly [string, ...string[]] } },
>(args: readonly string[], options: Options) {
  const parsed = parseArguments(args, options);
  const { json, format: name = json ? "json" : undefined } = parsed.values as {
    json?: boolean;
    format?: string;
  };
  const { choices } = options.format;
  const format: Options["format"]["choices"][number] = parseChoiceFlag("format", name, choices, choices[0]);
  return { ...parsed, format };
}

/** A whole number, from 0 if there is no range. @throws UsageError */
export function parseWholeNumberFlag(
  flag: string,
  value: string | undefined,
  range?: readonly [number, number],
): number | undefined {
  if (value === undefined) return undefined;
  const [min, max] = range ?? [0, 999_999];
  if (/^\d+$/.test(value) && Number(value) >= min && Number(value) <= max) return Number(value);
  const limits = range === undefined ? "" : ` from ${min} to ${max}`;
  throw new UsageError(`Invalid value '${value}' for --${flag}. Use a whole number${limits}.`);
}

/** @throws UsageError if the number of arguments is wrong */
export function requirePositionals(
  positionals: readonly string[],
  min: number,
  max: number,
  expected: string,
): string[] {
  if (positionals.length >= min && positionals.length <= max) return [...positionals];
  const fault = positionals.length < min ? "Missing argument" : "Too many arguments";
  throw new UsageError(`${fault}. Expected ${expected}.`);
}
