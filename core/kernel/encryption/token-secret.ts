import { hash, randomBytes } from "node:crypto";

/** 256 random bits can't be guessed, so storing a plain SHA-256 is enough. */
const tokenBytes = 32;

export const createTokenSecret = (prefix: string): string =>
  `${prefix}${randomBytes(tokenBytes).toString("base64url")}`;

export const hashToken = (text: string): string => hash("sha256", text);
