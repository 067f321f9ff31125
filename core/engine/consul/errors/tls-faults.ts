import { diagnoseTlsFault, type TlsFault, type TlsProblem } from "#core/kernel/network/tls-faults.ts";

/** How to fix a TLS error of a connection to Consul. */
const help: Record<Exclude<TlsProblem, "other_name">, string> = {
  plain: "If this is Consul's HTTP port (8500 by default), use http:// in the address.",
  expired: "Renew it on the server and reload Consul.",
  early: "Check the clocks of both hosts.",
  self_signed: "If you trust it, set it as the CA certificate (CONSUL_CACERT).",
  unknown_ca: "Set the CA certificate (CONSUL_CACERT). consul tls ca create saves it as consul-agent-ca.pem.",
  other_ca:
    "Check the address, and set the CA that issued the certificate (CONSUL_CACERT). It is usually in the agents' ca_file.",
  short_key: "RSA keys need at least 2048 bits. Issue a new certificate, and reload Consul.",
  short_client_key:
    "RSA keys need at least 2048 bits. Set a new certificate and key (CONSUL_CLIENT_CERT, CONSUL_CLIENT_KEY).",
  key_mismatch: "Set a matching certificate and key (CONSUL_CLIENT_CERT, CONSUL_CLIENT_KEY).",
  bad_pem: "Use PEM files and a key without a passphrase.",
  client_required:
    "Set a certificate signed by the server's CA and its key (CONSUL_CLIENT_CERT, CONSUL_CLIENT_KEY).",
  client_rejected: "It must be signed by the CA in the server's ca_file.",
  client_expired: "Set a new one, and its key (CONSUL_CLIENT_CERT, CONSUL_CLIENT_KEY).",
  version:
    "Snapkeep supports TLS 1.2 and 1.3. Check tls_min_version and the other TLS settings on the server.",
  closed: "The server may require a different client certificate, or a gateway has no server for this port.",
  other: "Check the CA certificate, the TLS server name and the client certificate.",
};

/** With TLS 1.3, a server checks the client's certificate after the handshake, and its alert doesn't arrive here. */
export const closedAfterHandshake =
  "the server closed the connection without a response. It probably requires a client certificate signed by its CA (CONSUL_CLIENT_CERT, CONSUL_CLIENT_KEY).";

/** @returns null if it isn't a TLS error. */
export function describeConsulTlsFault(fault: TlsFault): string | null {
  const diagnosis = diagnoseTlsFault(fault);
  if (diagnosis === null) return null;
  const { problem, what, names } = diagnosis;
  if (problem !== "other_name") return `${what}. ${help[problem]}`;
  // Consul's own certificates have a name that all servers of a datacenter share.
  const best = names.find((name) => /^server\..+\.consul$/.test(name)) ?? names[0];
  return best === undefined
    ? `${what}.`
    : `${what}. If this is the right server, set the TLS server name (CONSUL_TLS_SERVER_NAME) to ${best}.`;
}
