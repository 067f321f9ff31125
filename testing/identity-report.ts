import type { IdentityReport } from "#core/engine/archive/identity/index.ts";

/** The report of a comparison with nine equal records. `more` overrides fields. */
export const identityReport = (more: Partial<IdentityReport> = {}): IdentityReport => ({
  matches: true,
  missing: 0,
  isExact: false,
  wanted: 9,
  found: 9,
  equal: 9,
  moved: 0,
  writtenSince: 0,
  migrated: 0,
  lost: 0,
  replicated: 0,
  unexplained: 0,
  fromElsewhere: 0,
  byConsul: [],
  kinds: [],
  examples: [],
  foundIndex: null,
  ...more,
});
