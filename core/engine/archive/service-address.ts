// Consul's addresses and ports in a readable form. Browser-safe.

/**
 * The port of a service: `5432`. Since Consul 2.1, a service can have several ports with `Port` 0, which gives
 * `http:8080, admin:9090` with the default first.
 * @param service the fields of a service, decoded or from JSON
 * @returns an empty text for a service without a port.
 */
export function formatServicePorts(service: { readonly Port?: unknown; readonly Ports?: unknown }): string {
  const namedPorts = Array.isArray(service.Ports) ? service.Ports.filter(isNamedPort) : [];
  if (namedPorts.length > 0) {
    const first = namedPorts.filter(({ Default }) => Default === true);
    const rest = namedPorts.filter(({ Default }) => Default !== true);
    return [...first, ...rest].map(({ Name, Port }) => (Name ? `${Name}:${Port}` : `${Port}`)).join(", ");
  }
  return typeof service.Port === "number" && service.Port !== 0 ? String(service.Port) : "";
}

type NamedPort = { readonly Name?: string; readonly Port: number; readonly Default?: unknown };

function isNamedPort(value: unknown): value is NamedPort {
  if (typeof value !== "object" || value === null) return false;
  const { Name, Port } = value as { Name?: unknown; Port?: unknown };
  return typeof Port === "number" && (Name === undefined || Name === null || typeof Name === "string");
}

/**
 * Consul stores a virtual IP as its offset into a range, in the form of an IPv4 address within IPv6 (`::ffff:0.0.0.1`).
 * A snapshot doesn't contain the range, which is another one with IPv6, and can be configured since 2.1.
 * @returns the offset's four bytes, or null for bytes in another form.
 */
export function decodeVirtualIpOffset(bytes: Uint8Array): number[] | null {
  const isMapped =
    bytes.length === 16 &&
    bytes.subarray(0, 10).every((byte) => byte === 0) &&
    bytes[10] === 255 &&
    bytes[11] === 255;
  return isMapped ? [...bytes.subarray(12)] : null;
}

/** `offset 263`, or null for bytes that are no virtual IP. */
export function formatVirtualIp(bytes: Uint8Array): string | null {
  const offset = decodeVirtualIpOffset(bytes)?.reduce((sum, byte) => sum * 256 + byte, 0);
  return offset === undefined ? null : `offset ${offset}`;
}
