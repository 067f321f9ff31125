export { findCredentialRule } from "./credential-rule.ts";
export { redactFields, redactRecord } from "./redact-record.ts";
export { redactFreeTexts, redactTextsWithSecrets } from "./redact-texts.ts";
export { type Fingerprinter, isRedactedValue, redactValue } from "./redacted-value.ts";
export { splitValueAtSecrets } from "./value-secrets.ts";
