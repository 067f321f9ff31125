import { timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { normalizeRequestTarget } from "./request-target.ts";

/** With this header, a waiting instance passes the client's address to the active one. */
export const forwardedHeader = "x-snapkeep-forwarded";

/** Signs with a key that only the instances of this installation know. */
export type InstanceSigner = (text: string) => string;

type RequestLine = Pick<IncomingMessage, "method" | "url">;

// A signature is only valid for one method and path, so that a copied one is of little use.
const buildTextToSign = ({ method, url }: RequestLine, address: string): string =>
  `${address} ${method} ${normalizeRequestTarget(url ?? "/")}`;

export const buildForwardedHeader = (sign: InstanceSigner, req: RequestLine, address: string): string =>
  `${address} ${sign(buildTextToSign(req, address))}`;

/** The client's address from another instance. Null without a valid signature. */
export function readForwardedAddress(sign: InstanceSigner, req: IncomingMessage): string | null {
  const [address = "", signature = ""] = String(req.headers[forwardedHeader] ?? "").split(" ");
  const actual = Buffer.from(signature);
  const expected = Buffer.from(sign(buildTextToSign(req, address)));
  return actual.length === expected.length && timingSafeEqual(actual, expected) ? address : null;
}
