export { findCredentialRule } from "./credential-rule.ts";
export { findSecrets } from "./find-secrets.ts";
export { redactFields, redactRecord } from "./redact-record.ts";
export { redactTextsWithSecrets } from "./redact-texts.ts";
export { type Fingerprinter, isRedactedValue, redactValue } from "./redacted-value.ts";
export type { TextSpan } from "./secret-shapes.ts";
