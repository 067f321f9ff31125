import { createFieldError } from "#core/kernel/errors.ts";
import type { Proxies } from "#core/kernel/network/proxies.ts";
import { parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ConsulAddress } from "./address.ts";

/**
 * All that is needed to connect to a cluster. PEM texts, not paths. Secrets are not encrypted, so keep this in memory
 * only.
 */
export type ConsulConnection = {
  addresses: string[];
  token: string | null;
  /** `user:password` for a gateway in front of Consul (CONSUL_HTTP_AUTH). */
  httpAuth?: string | null;
  caPem: string;
  clientCertPem: string;
  clientKeyPem: string;
  tlsServerName: string;
  tlsVerify: boolean;
  /** If unset, requests go directly to every address. */
  proxies?: Proxies;
};

/**
 * Checks an address that a user entered. Users can't choose Unix sockets: the host has others, such as Docker's, and
 * the target policy doesn't cover them. The environment can, because users who set it control the host anyway.
 */
export function assertEnteredAddressAllowed(address: ConsulAddress, targets: TargetPolicy): void {
  assertIpLiteralAllowed(address, targets);
  if (address.socketPath === null) return;
  throw createFieldError(
    "addresses",
    `Can't use ${address.text}: Unix sockets are only supported through CONSUL_HTTP_ADDR.`,
  );
}

/** Names are checked when they are resolved. IP addresses need no resolution and are checked here. */
export function assertIpLiteralAllowed(address: ConsulAddress, targets: TargetPolicy): void {
  const literal = address.socketPath === null ? parseIpLiteral(address.host) : null;
  const reason = literal === null ? null : targets.findRefusalReason(literal);
  if (reason === null) return;
  throw createFieldError("addresses", `Can't use ${address.text}: ${reason}.`);
}

/** CONSUL_TLS_SERVER_NAME can have a port like an address. The name in a certificate has none. */
export function stripServerNamePort(text: string): string {
  const bracketed = /^\[(.*)\](?::\d*)?$/.exec(text)?.[1];
  if (bracketed !== undefined) return bracketed;
  return text.split(":").length === 2 ? text.replace(/:\d*$/, "") : text;
}
