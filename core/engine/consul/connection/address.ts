import { type AppError, createFieldError } from "#core/kernel/errors.ts";
import { hasTokenParameter, tidyAddress } from "#core/kernel/text/pasted-text.ts";

/** The target of requests: an HTTP origin, or the path of a Unix socket. */
export type ConsulAddress = {
  /** The address as the user wrote it, for screens and logs. */
  text: string;
  /** The start of every URL: the origin, and the path of Consul behind a gateway. */
  base: string;
  host: string;
  tls: boolean;
  socketPath: string | null;
  /** Connect to this one of the host's IP addresses. The URL and the TLS name stay the same. */
  ip?: string;
};

const defaultPort = 8500;
const defaultTlsPort = 8501;

/**
 * Parses every form that CONSUL_HTTP_ADDR accepts: `host`, `host:port`, `http://…`, `https://…`, each with an optional
 * gateway path, and `unix:///path`.
 * @param forceTls CONSUL_HTTP_SSL: an address without a scheme uses https.
 * @throws AppError `invalid_input` with a sentence that never repeats a password or a query.
 */
export function parseConsulAddress(text: string, forceTls = false): ConsulAddress {
  const tidyText = tidyAddress(text);
  const [, scheme, rest = ""] = /^(?:([a-z][a-z0-9+.-]*):\/\/)?(.*)$/s.exec(tidyText) ?? [];
  if (hasTokenParameter(rest))
    throw createInvalidAddressError(text, "remove the parameters, and enter the token separately");
  if (scheme === "unix") return toSocketAddress(text, tidyText, rest);
  if (scheme !== undefined && scheme !== "http" && scheme !== "https")
    throw createInvalidAddressError(
      text,
      `Consul's HTTP API doesn't support ${scheme}://. Use http:// or https://`,
    );
  if (rest.includes("@"))
    throw createInvalidAddressError(text, "enter the username and password separately (CONSUL_HTTP_AUTH)");

  const protocol = scheme ?? (forceTls ? "https" : "http");
  const url = toUrl(`${protocol}://${rest}`);
  if (url === null) throw createInvalidAddressError(text, describeAddressFix(rest));
  if (url.search !== "" || url.hash !== "")
    throw createInvalidAddressError(text, "remove everything from the ? or # on");
  const path = url.pathname.replace(/\/+$/, "");
  const consulPath = /\/v1$|^\/ui(?:\/.*)?$/.exec(path)?.[0];
  if (consulPath !== undefined)
    throw createInvalidAddressError(text, `remove ${consulPath} and everything after it`);

  const tls = protocol === "https";
  // A host without a port most likely means Consul's default port. (Consul's own tools would use 80 or 443.)
  const isBare = scheme === undefined && !/:\d+(?:\/|$)/.test(rest);
  const port = isBare ? String(tls ? defaultTlsPort : defaultPort) : url.port;
  const base = `${url.protocol}//${url.hostname}${port === "" ? "" : `:${port}`}${path}`;
  return { text: tidyText, base, host: url.hostname, tls, socketPath: null };
}

function toSocketAddress(text: string, tidyText: string, socketPath: string): ConsulAddress {
  if (!socketPath.startsWith("/"))
    throw createInvalidAddressError(
      text,
      "a Unix socket needs an absolute path, e.g. unix:///run/consul.sock",
    );
  return { text: tidyText, base: "http://localhost", host: "localhost", tls: false, socketPath };
}

function toUrl(text: string): URL | null {
  return URL.parse(text);
}

function describeAddressFix(rest: string): string {
  if (/^[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*$/i.test(rest))
    return "put the IPv6 address in brackets, e.g. [::1]:8500";
  if (rest.includes(",")) return "it is more than one address";
  return "use a format like 10.0.3.11:8500 or https://consul.example.com:8501";
}

/** Leaves out the login and the query, which can have a token. */
function redactAddress(text: string): string {
  const [, start = "", rest = ""] = /^(\s*["'`]?(?:[^:/?#@]+:\/\/)?)(.*)$/s.exec(text) ?? [];
  // A password can contain ? and #, and a query can contain @. Then any part may be secret.
  if (/(?:[?#]|token=).*@/is.test(rest)) return `${start}…`;
  return start + rest.replace(/^.*@/s, "…@").replace(/([?#]|token=).+/is, "$1…");
}

function createInvalidAddressError(text: string, reason: string): AppError {
  return createFieldError("addresses", `Invalid address ${JSON.stringify(redactAddress(text))}: ${reason}.`);
}
