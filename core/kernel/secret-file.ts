import { AppError } from "./errors.ts";
import { readTextFile } from "./text-file.ts";
import { stripQuotes } from "./typed-text.ts";

type Options = {
  /** Consul would only say that a token with more around it is unknown. */
  isToken?: boolean;
  /** Returns an empty text instead of refusing it. */
  mayBeEmpty?: boolean;
};

/**
 * Reads every file that holds one secret: in UTF-8 or UTF-16, without the blanks and quotes around it.
 * @param setting the variable, flag or field that names the file.
 * @throws AppError `invalid_input` with the setting, and never with the contents.
 */
export function readSecretFile(setting: string, file: string, options: Options = {}): string {
  const refuse = (why: string) => new AppError({ code: "invalid_input", userMessage: `${setting}: ${why}.` });
  const secret = stripQuotes(readTextFile(setting, file));
  if (secret === "" && options.mayBeEmpty !== true) throw refuse("the file is empty");
  if (options.isToken === true && !isToken(secret)) throw refuse("the file must contain only a token");
  return secret;
}

/** Not JSON, and not the output of `consul acl token create`. */
export const isToken = (text: string): boolean => /^(?![{[])[\x21-\x7e]*$/.test(text);
