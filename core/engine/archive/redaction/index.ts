export { credentialRule } from "./credential-rule.ts";
export { redactFields, redactRecord } from "./redact-record.ts";
export { type Fingerprinter, isRedactedValue } from "./redacted-value.ts";
