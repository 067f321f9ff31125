import { AppError } from "../errors.ts";
import { stripQuotes } from "../text/pasted-text.ts";
import { readTextFile } from "./text-file.ts";

type Options = {
  /** Refuses a file with other text around the token, which Consul would only report as an unknown token. */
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
  const createSecretFileError = (reason: string) => new AppError("invalid_input", `${setting}: ${reason}.`);
  const secret = stripQuotes(readTextFile(setting, file));
  if (secret === "" && options.mayBeEmpty !== true) throw createSecretFileError("the file is empty");
  if (options.isToken === true && !isBareToken(secret))
    throw createSecretFileError("the file must contain only a token");
  return secret;
}

/** Whether a text is only a token: not JSON, and not the output of `consul acl token create`. */
export const isBareToken = (text: string): boolean => /^(?![{[])[\x21-\x7e]*$/.test(text);
