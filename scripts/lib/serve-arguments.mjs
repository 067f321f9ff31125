import { parseArgs } from "node:util";

/** @type {import("node:util").ParseArgsOptionsConfig} */
const options = { port: { type: "string" }, host: { type: "string" } };

/**
 * Converts the flags of `snapkeep serve` to environment variables.
 *
 * @param {string[]} args
 * @returns {{ env: Record<string, string>, unknown: string[] }}
 * @throws {Error} with a sentence if a flag has a missing or unexpected value
 */
export function readServeArguments(args) {
  const { tokens } = parseArgs({ args, options, strict: false, allowPositionals: true, tokens: true });
  /** @type {Record<string, string>} */
  const env = {};
  const unknown = [];
  for (const token of tokens) {
    if (token.kind === "option" && Object.hasOwn(options, token.name))
      env[`SNAPKEEP_${token.name.toUpperCase()}`] = requireValidValue(token.name, token.value?.trim() ?? "");
    else if (token.kind !== "option-terminator")
      unknown.push(token.kind === "option" ? token.rawName : token.value);
  }
  return { env, unknown };
}

/** @param {string} name @param {string} value */
function requireValidValue(name, value) {
  if (value === "") throw new Error(`--${name} needs a value.`);
  if (name === "port" && !(/^\d+$/.test(value) && Number(value) < 65_536))
    throw new Error(`Invalid value '${value}' for --port. Use a whole number from 0 to 65535.`);
  return value;
}
