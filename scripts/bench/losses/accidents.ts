import type { LossKind } from "#core/inspect/changes/names.ts";
import { listNumbersBelow, type MadeRecord } from "./cluster.ts";
import type { LifeName } from "./lives.ts";

export type Accident = {
  lives: readonly LifeName[];
  deletes: (record: MadeRecord, application: string) => boolean;
  /** The application is only this old. */
  ageDays?: number;
  /** It happened before, and Snapkeep restored the records this long ago. */
  restoredDaysAgo?: number;
};
type Deletes = Accident["deletes"];

const matchPrefix =
  (prefix: string): Deletes =>
  ({ name }) =>
    name.startsWith(prefix);
const matchFolderBelow =
  (parent: string): Deletes =>
  ({ name }, application) =>
    name.startsWith(`${parent}${application}/`);
const matchOwnRecord =
  (wanted: LossKind): Deletes =>
  ({ kind, name }, application) =>
    kind === wanted && name === application;
const matchFirstFour =
  (prefix: string): Deletes =>
  ({ name }) =>
    listNumbersBelow(4).some((number) => name.startsWith(`${prefix}${number}`));
const matchOwnFolder = matchFolderBelow("config/");
const withPreviews = ["previews", "together"] as const;

/** Accidents to the original applications and Vault. From the third day, all of them have to be sent. */
export const mainAccidents: Record<string, Accident> = {
  "app's folder": { lives: withPreviews, deletes: matchOwnFolder },
  "all of Vault": { lives: ["leases", "together"], deletes: matchPrefix("vault/") },
  "parent folder": { lives: withPreviews, deletes: matchPrefix("config/") },
  "only token": { lives: withPreviews, deletes: matchOwnRecord("acl-token") },
  "only policy": { lives: withPreviews, deletes: matchOwnRecord("acl-policy") },
  "only entry": { lives: withPreviews, deletes: matchOwnRecord("config-entry") },
  "four Spring apps": { lives: ["programs"], deletes: matchFirstFour("config/spring-app-") },
  "four states": { lives: ["programs"], deletes: matchFirstFour("terraform/app-") },
  "second time": { lives: withPreviews, deletes: matchOwnFolder, restoredDaysAgo: 1 },
  "third time": { lives: withPreviews, deletes: matchOwnFolder, restoredDaysAgo: 2 },
};

/** Accidents where old records were deleted before. They have to be sent, too. */
export const accidentsAfterCleaning: Record<string, Accident> = {
  "after obsolete flags": { lives: ["tended"], deletes: matchPrefix("config/store/db/") },
  "after retired apps": { lives: ["cleaning", "cleaning, busy team"], deletes: matchOwnFolder },
};

/** These show the limits of the rule. */
export const otherAccidents: Record<string, Accident> = {
  "ten-day-old app": { lives: ["releases", "together"], deletes: matchOwnFolder, ageDays: 10 },
  "60-day-old app": { lives: withPreviews, deletes: matchOwnFolder, ageDays: 60 },
  "after retired apps and previews": { lives: ["cleaning, previews"], deletes: matchOwnFolder },
  "eleven tenants": { lives: ["tenants leave"], deletes: matchPrefix("tenants/t1") },
  "rewritten folder": { lives: ["nightly rewrite", "rewrite, previews"], deletes: matchOwnFolder },
  "deep app": { lives: ["one deep root"], deletes: matchFolderBelow("acme/prod/") },
};
