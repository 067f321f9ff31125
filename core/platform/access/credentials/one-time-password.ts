import { randomInt } from "node:crypto";

/** Letters and digits that are hard to confuse. */
const alphabet = "abcdefghjkmnpqrstvwxyz23456789";

/** Random text of a 30-letter alphabet: just under five bits a character. */
export function generateRandomText(chars: number): string {
  return Array.from({ length: chars }, () => alphabet[randomInt(alphabet.length)]).join("");
}

/** How long a one-time password is valid. The account stays. */
export const oneTimeLifeMs = 7 * 24 * 3_600_000;

/** 20 characters in groups of five, about 98 bits. */
export function newOneTimePassword(): string {
  return Array.from({ length: 4 }, () => generateRandomText(5)).join("-");
}
