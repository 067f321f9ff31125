export { credentialRule } from "./credential-rule.ts";
export { redactFields, redactRecord } from "./redact-record.ts";
export { type Fingerprinter, isRedactedValue, redactValue } from "./redacted-value.ts";
