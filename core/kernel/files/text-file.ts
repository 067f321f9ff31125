import { readFileSync } from "node:fs";
import { AppError, toErrorMessage } from "../errors.ts";

/**
 * Decodes a small text file that users or their tools wrote. Windows marks UTF-8 with three bytes, and PowerShell's `>`
 * writes UTF-16. Consul's own command would send the mark as a part of the token.
 */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  // Text has no zero bytes, so one next to the first letter identifies UTF-16 without a mark.
  const isLittle =
    (first === 0xff && second === 0xfe) || (second === 0 && first !== 0 && first !== undefined);
  const isBig = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined);
  // The decoder leaves the mark out.
  return new TextDecoder(isLittle ? "utf-16le" : isBig ? "utf-16be" : "utf-8").decode(bytes);
}

/**
 * @param setting the variable, flag or field that names the file.
 * @throws AppError `invalid_input` with the setting.
 */
export function readTextFile(setting: string, file: string): string {
  try {
    return decodeText(readFileSync(file));
  } catch (cause) {
    const why = toErrorMessage(cause);
    throw new AppError("invalid_input", `${setting}: can't read the file: ${why}.`, { cause });
  }
}
