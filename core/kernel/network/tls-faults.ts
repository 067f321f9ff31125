import { toShortPrintableLine } from "../text/clean-text.ts";

/**
 * An error of Node and OpenSSL. `reason` is OpenSSL's short text. `cert` is set if the certificate is for
 * another name.
 */
export type TlsFault = {
  code?: unknown;
  message?: unknown;
  reason?: unknown;
  host?: unknown;
  cert?: { subjectaltname?: unknown } | null;
};

export const otherCaCode = "ERR_TLS_OTHER_CA";

/**
 * Matched by code or text; the first match counts. An alert has two spellings, because OpenSSL renamed "sslv3
 * alert" to "ssl/tls alert".
 */
const causes = [
  {
    problem: "plain",
    // If a write fails, the code is EPROTO, and only the text has the reason.
    pattern:
      /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST|UNKNOWN_PROTOCOL|wrong version number|packet length too long/,
    what: "this port doesn't use TLS",
  },
  { problem: "expired", pattern: /CERT_HAS_EXPIRED/, what: "the server's certificate has expired" },
  { problem: "early", pattern: /CERT_NOT_YET_VALID/, what: "the server's certificate isn't valid yet" },
  {
    problem: "other_ca",
    pattern: new RegExp(otherCaCode),
    what: "the configured CA didn't sign the server's certificate",
  },
  {
    problem: "self_signed",
    pattern: /DEPTH_ZERO_SELF_SIGNED_CERT/,
    what: "the server's certificate is self-signed",
  },
  {
    problem: "unknown_ca",
    pattern: /SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT/,
    what: "the server's certificate was signed by an unknown CA",
  },
  {
    problem: "short_key",
    pattern: /certificate key too weak/,
    what: "the key of the server's certificate or of its CA is too short",
  },
  {
    problem: "short_client_key",
    pattern: /(?:EE|CA)_KEY_TOO_SMALL/,
    what: "the key of the client certificate or of its CA is too short",
  },
  {
    problem: "key_mismatch",
    pattern: /KEY_VALUES_MISMATCH/,
    what: "the client key doesn't match the client certificate",
  },
  {
    problem: "bad_pem",
    pattern: /ERR_OSSL_(?:PEM|ASN1|UNSUPPORTED|EVP)/,
    what: "a configured certificate or key is invalid",
  },
  {
    problem: "client_required",
    pattern: /ALERT_(?:CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE)/,
    what: "the server requires a client certificate",
  },
  {
    problem: "client_rejected",
    pattern: /ALERT_(?:UNKNOWN_CA|BAD_CERTIFICATE|CERTIFICATE_UNKNOWN|UNSUPPORTED_CERTIFICATE|ACCESS_DENIED)/,
    what: "the server rejected the client certificate",
  },
  {
    problem: "client_expired",
    pattern: /ALERT_CERTIFICATE_(?:EXPIRED|REVOKED)/,
    what: "the client certificate has expired or was revoked",
  },
  {
    problem: "version",
    pattern: /ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/,
    what: "the two sides have no TLS version in common",
  },
  {
    problem: "closed",
    pattern: /before secure TLS connection was established/,
    what: "the connection was closed during the handshake",
  },
] as const;

const tlsCode =
  /^(?:ERR_TLS|ERR_SSL|ERR_OSSL|CERT_|DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT|UNABLE_TO_|HOSTNAME_MISMATCH|EPROTO|INVALID_CA|INVALID_PURPOSE)/;

export type TlsProblem = (typeof causes)[number]["problem"] | "other_name" | "other";
type TlsDiagnosis = {
  problem: TlsProblem;
  /** A clause without a full stop: "the server's certificate has expired". */
  what: string;
  /** The names in the certificate, if the requested name isn't one of them. */
  names: readonly string[];
};

/** Describes a TLS error, or returns null for other errors. */
export function diagnoseTlsFault(fault: TlsFault): TlsDiagnosis | null {
  const code = typeof fault.code === "string" ? fault.code : "";
  const text = typeof fault.message === "string" ? fault.message : "";
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") return describeNameMismatch(fault);
  const cause = causes.find(({ pattern }) => pattern.test(code) || pattern.test(text));
  if (cause !== undefined) return { problem: cause.problem, what: cause.what, names: [] };
  if (!tlsCode.test(code) && !/certificate|self.signed/i.test(text)) return null;
  const reason = typeof fault.reason === "string" ? fault.reason : text;
  return { problem: "other", what: toShortPrintableLine(reason) || code, names: [] };
}

function describeNameMismatch({ host, cert }: TlsFault): TlsDiagnosis {
  const list = typeof cert?.subjectaltname === "string" ? cert.subjectaltname : "";
  const names = list
    .split(", ")
    .map((name) => toShortPrintableLine(name.replace(/^(?:DNS|IP Address):/, ""), 100))
    .filter((name) => name !== "");
  const hostClause = typeof host === "string" ? ` for ${toShortPrintableLine(host, 100)}` : "";
  const nameList = names.length > 5 ? `${names.slice(0, 5).join(", ")} …` : names.join(", ");
  const rest = names.length === 0 ? " and contains no other name" : `, only for ${nameList}`;
  return { problem: "other_name", what: `the server's certificate isn't valid${hostClause}${rest}`, names };
}

/** Whether a message of this process describes an expired certificate. It uses the table above, so the texts can change. */
export const isCertificateExpiryMessage = (message: string): boolean =>
  causes.some(
    ({ problem, what }) => (problem === "expired" || problem === "client_expired") && message.includes(what),
  );
