export { toCanonicalField } from "./canonical.ts";
export { type ArchiveToCompare, compareArchives } from "./compare-archives.ts";
export * from "./contract.ts";
export { diffRecordFields } from "./field-differences.ts";
export { explainReplicated } from "./replicated.ts";
export { kvTypeName } from "./tally.ts";
export { diffTexts, type TextDiffResult } from "./text-differences.ts";
export { classifyValueBytes } from "./value-text.ts";
