import { quoteForShell } from "#core/kernel/text/format-text.ts";

type TakeCommandInput = {
  /** A value for CONSUL_HTTP_ADDR: host:port, http://, https:// or unix:///path. */
  address: string | null;
  datacenter: string;
  stale: boolean;
  /** The cluster has a CA of its own, so both tools need its file. */
  ownCa: boolean;
};

const fallbackAddress = "127.0.0.1:8500";

const toQuotedFileName = (datacenter: string): string =>
  quoteForShell(`${datacenter.replaceAll("/", "_")}.snap`);

/** Breaks long commands into readable lines that can still be pasted together. */
const joinCommandLines = (...parts: string[][]): string =>
  parts.map((part) => part.join(" ")).join(" \\\n    ");

/** `consul snapshot save`. It reads the token from CONSUL_HTTP_TOKEN, so the shell's history contains none. */
export function buildConsulSaveCommand(input: TakeCommandInput): string {
  return joinCommandLines(
    ["consul snapshot save", `-http-addr=${quoteForShell(input.address ?? fallbackAddress)}`],
    [
      `-datacenter=${quoteForShell(input.datacenter)}`,
      ...(input.stale ? ["-stale"] : []),
      ...(input.ownCa ? ["-ca-file=ca.pem"] : []),
      toQuotedFileName(input.datacenter),
    ],
  );
}

/** The same request by curl. `-f`, because an error must not end up in a file that looks like an archive. */
export function buildCurlSaveCommand(input: TakeCommandInput): string {
  const address = input.address ?? fallbackAddress;
  const socket = address.startsWith("unix://") ? address.slice("unix://".length) : null;
  const base = socket !== null ? "http://localhost" : address.includes("://") ? address : `http://${address}`;
  const query = `dc=${encodeURIComponent(input.datacenter)}${input.stale ? "&stale" : ""}`;
  return joinCommandLines(
    [
      "curl -fsS",
      ...(socket === null ? [] : [`--unix-socket ${quoteForShell(socket)}`]),
      ...(input.ownCa ? ["--cacert ca.pem"] : []),
      '-H "X-Consul-Token: $CONSUL_HTTP_TOKEN"',
      `-o ${toQuotedFileName(input.datacenter)}`,
    ],
    [quoteForShell(`${base.replace(/\/$/, "")}/v1/snapshot?${query}`)],
  );
}
