export { credentialRule } from "./credential-rule.ts";
export { redactFields, redactRecord } from "./redact-record.ts";
export { isRedactedValue, type Fingerprinter } from "./redacted-value.ts";
