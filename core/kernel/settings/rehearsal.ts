import { type AppError, createConflictError } from "../errors.ts";

/** This file marks a data folder as a rehearsal: a restored installation that doesn't change production. */
export const rehearsalFileName = "rehearsal";

/** Settings that name what production writes to. A rehearsal usually starts with production's settings. */
export const ignoredInRehearsal = /^SNAPKEEP_(?:ARCHIVES$|DATABASE_URL|AUDIT_)/;

const limits = {
  consul: "only reads from Consul. Run a restore drill to prove a snapshot",
  destinations: "only reads destinations",
  messages: "sends nothing",
  backups: "writes no backups",
} as const;
export type RehearsalLimit = keyof typeof limits;

export const createRehearsalError = (limit: RehearsalLimit): AppError =>
  createConflictError(`This installation is a rehearsal, so it ${limits[limit]}.`);
