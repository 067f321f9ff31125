// A name like `key` is too ordinary to be secret, except right below `jwt`, where it signs the tokens. Browser-safe.
import { splitIntoLowercaseParts } from "./split-name.ts";

export const isPlainKeyName = (name: string): boolean => /^key$/i.test(name);

/**
 * Whether a `key` right below this name signs JWTs, as below `jwt`, `JwtSettings`, or `signing` inside of those.
 * @param isBelowJwt the answer for the name's own parent
 */
export function holdsJwtKey(name: string, isBelowJwt: boolean): boolean {
  if (isBelowJwt && /^signing$/i.test(name)) return true;
  if (!/jwt/i.test(name)) return false;
  const words = splitIntoLowercaseParts(name);
  return words.includes("jwt") && !words.includes("public");
}

export function isJwtKeyPath(segments: readonly string[]): boolean {
  const [name = "", parent = "", grandparent = ""] = segments.slice(-3).reverse();
  return isPlainKeyName(name) && holdsJwtKey(parent, holdsJwtKey(grandparent, false));
}
