import { createSecureContext, type SecureContext } from "node:tls";
import { readHostCas } from "./host-cas.ts";
import { findInnermostFault } from "./network-faults.ts";
import { diagnoseTlsFault, otherCaCode } from "./tls-faults.ts";

/** In PEM. With `ca`, only its CAs are trusted. `cert` and `key` are the client's. An empty text means none. */
type Certificates = Partial<Record<"ca" | "cert" | "key", string | undefined>>;

let hostCas: string[] | undefined;
let hostContext: SecureContext | undefined;

/**
 * What a TLS connection trusts, by the rules of the `consul` command. Only PostgreSQL has other ones. Loading the host's
 * CAs blocks the process for tens of milliseconds, so don't call this for a connection without TLS.
 * @throws OpenSSL's error if the client's certificate or key is invalid.
 */
export function loadSecureContext({ ca, cert, key }: Certificates = {}): SecureContext {
  function create(): SecureContext {
    if (!ca) hostCas ??= readHostCas();
    // OpenSSL would only end a chain at a root. Go ends it at any trusted certificate, such as Vault's issuing CA.
    return createSecureContext({ ca: ca || hostCas, cert, key, allowPartialTrustChain: true });
  }
  if (ca || cert || key) return create();
  hostContext ??= create();
  return hostContext;
}

/**
 * OpenSSL reports the same error whether no CA is set or the wrong one. This gives the second case a code of its own,
 * because the code is all that some libraries pass on.
 */
export function markErrorAsCaMismatch(error: unknown, ca: string | undefined): void {
  const fault = findInnermostFault(error);
  const problem = diagnoseTlsFault(fault)?.problem;
  if (ca && (problem === "unknown_ca" || problem === "self_signed")) fault.code = otherCaCode;
}
