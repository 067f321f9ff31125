import { STATUS_CODES } from "node:http";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { extractHtmlTitle } from "../responses/html-title.ts";

/**
 * An error response: its status and text, and its sender according to the Server header. `isSnapshot`: it is one to
 * `/v1/snapshot`, which needs a management token.
 */
export type ConsulTextResponse = {
  status: number;
  text: string;
  server?: string | null;
  isSnapshot?: true;
};

/** Envoy, and the gateways and meshes that are based on it, use plain text. */
export const envoyText = /^(?:upstream |no healthy upstream|RBAC: access denied|stream timeout|no route )/i;
/** Consul never responds with these statuses. */
const gatewayStatuses = new Set([407, 502, 504]);

const helpByStatus: Record<number, string> = {
  200: "It may require a sign-in, or this address belongs to another service.",
  401: "It requires a username and password (CONSUL_HTTP_AUTH).",
  403: "It blocks Snapkeep. This has nothing to do with Consul's ACLs.",
  404: "Check that this is the address of Consul's HTTP API.",
  407: "It requires a username and password.",
  413: "It rejects uploads of this size. Increase its limit (nginx: client_max_body_size).",
  429: "It is rate-limiting Snapkeep. Try again in a moment.",
  502: "It got no response from Consul.",
  503: "No Consul server behind it is available.",
  504: "It timed out waiting for Consul. Consul writes the whole archive before it sends the first byte, which can take minutes. Increase the timeout (nginx: proxy_read_timeout).",
};

/**
 * Describes a response that did not come from Consul but from a gateway.
 * @returns null if it may come from Consul.
 */
export function describeGatewayResponse(response: ConsulTextResponse): string | null {
  const gatewayText = extractGatewayText(response);
  if (gatewayText === null) return null;
  const status = String(response.status);
  const phrase = gatewayText === "" ? (STATUS_CODES[response.status] ?? "") : gatewayText;
  const what = phrase.startsWith(status) ? phrase : `${status} ${phrase}`.trimEnd();
  const help = helpByStatus[response.status];
  return `Response from ${extractGatewayName(response)} instead of Consul: ${what}${help === undefined ? "" : `. ${help}`}`;
}

/** "nginx/1.18.0", if the gateway gives its name. */
function extractGatewayName({ server, text }: Pick<ConsulTextResponse, "server" | "text">): string {
  // Without the header, nginx still signs its pages.
  const signed = /<hr>\s*<center>([^<]{1,60})<\/center>/i.exec(text.slice(0, 4_096))?.[1];
  return toShortPrintableLine(server ?? signed ?? "", 60) || "a gateway";
}

function extractGatewayText({ status, text }: ConsulTextResponse): string | null {
  const nonConsulMessage = extractNonConsulMessage(text);
  if (nonConsulMessage !== null) return nonConsulMessage;
  // Since 2.1, Consul can have a limit of its own, so plain text can come from either.
  if (status === 413) return null;
  const gatewayText = toShortPrintableLine(text);
  const isPhrase = gatewayText.toLowerCase() === (STATUS_CODES[status] ?? "").toLowerCase();
  // Consul always gives a reason for a refusal. The exception is 1.8, which says nothing when limits.rpc_rate is
  // exhausted.
  const isMute = gatewayText === "" && (status === 401 || status === 403 || status === 503);
  return isPhrase || isMute || envoyText.test(gatewayText) || gatewayStatuses.has(status)
    ? gatewayText
    : null;
}

/** Returns the message of a text whose format shows that it isn't from Consul: a page, or JSON with a message. */
export function extractNonConsulMessage(text: string): string | null {
  return extractHtmlTitle(text) ?? parseJsonMessage(text);
}

/** API gateways answer `{"message": "…"}`; Consul's refusals are never JSON. */
function parseJsonMessage(text: string): string | null {
  if (!text.trimStart().startsWith("{") || text.length > 16_384) return null;
  try {
    const parsed: unknown = JSON.parse(text);
    const { message, error } = parsed as { message?: unknown; error?: unknown };
    const gatewayText = typeof message === "string" ? message : error;
    return typeof gatewayText === "string" ? toShortPrintableLine(gatewayText) : null;
  } catch {
    return null;
  }
}
