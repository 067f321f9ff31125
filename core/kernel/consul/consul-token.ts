import { z } from "zod";
import { stripQuotes } from "../text/pasted-text.ts";

/** Users paste a token with quotes, with the invisible characters of a chat, or with the rest of Consul's output. */
function extractPastedToken(text: string): string {
  const visible = text.replace(/\p{Cf}/gu, "");
  const token = /SecretID"?:\s*"?([0-9a-f-]{36})/i.exec(visible)?.[1] ?? stripQuotes(visible);
  // An empty token would stand for the saved one, or remove it.
  return token || text;
}

/** An ACL token of Consul in the input of an operation. */
export const consulToken = z.string().trim().max(4096).overwrite(extractPastedToken);

/** `3f2a…91c0` */
export const shortenAccessorId = (accessorId: string): string =>
  `${accessorId.slice(0, 4)}…${accessorId.slice(-4)}`;
