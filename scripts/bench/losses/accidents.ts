import type { LossKind } from "#core/inspect/changes/names.ts";
import { type MadeRecord, upTo } from "./cluster.ts";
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

const below =
  (prefix: string): Deletes =>
  ({ name }) =>
    name.startsWith(prefix);
const itsFolderIn =
  (parent: string): Deletes =>
  ({ name }, application) =>
    name.startsWith(`${parent}${application}/`);
const its =
  (wanted: LossKind): Deletes =>
  ({ kind, name }, application) =>
    kind === wanted && name === application;
const firstFour =
  (prefix: string): Deletes =>
  ({ name }) =>
    upTo(4).some((number) => name.startsWith(`${prefix}${number}`));
const itsFolder = itsFolderIn("config/");
const withPreviews = ["previews", "together"] as const;

/** Accidents to the original applications and Vault. From the third day, all of them have to be sent. */
export const mainAccidents: Record<string, Accident> = {
  "app's folder": { lives: withPreviews, deletes: itsFolder },
  "all of Vault": { lives: ["leases", "together"], deletes: below("vault/") },
  "parent folder": { lives: withPreviews, deletes: below("config/") },
  "only token": { lives: withPreviews, deletes: its("acl-token") },
  "only policy": { lives: withPreviews, deletes: its("acl-policy") },
  "only entry": { lives: withPreviews, deletes: its("config-entry") },
  "four Spring apps": { lives: ["programs"], deletes: firstFour("config/spring-app-") },
  "four states": { lives: ["programs"], deletes: firstFour("terraform/app-") },
  "second time": { lives: withPreviews, deletes: itsFolder, restoredDaysAgo: 1 },
  "third time": { lives: withPreviews, deletes: itsFolder, restoredDaysAgo: 2 },
};

/** Accidents where old records were deleted before. They have to be sent, too. */
export const accidentsAfterCleaning: Record<string, Accident> = {
  "after obsolete flags": { lives: ["tended"], deletes: below("config/store/db/") },
  "after retired apps": { lives: ["cleaning"], deletes: itsFolder },
};

/** These show the limits of the rule. */
export const otherAccidents: Record<string, Accident> = {
  "ten-day-old app": { lives: ["releases", "together"], deletes: itsFolder, ageDays: 10 },
  "60-day-old app": { lives: withPreviews, deletes: itsFolder, ageDays: 60 },
  "after retired apps and previews": { lives: ["cleaning, previews"], deletes: itsFolder },
  "eleven tenants": { lives: ["tenants leave"], deletes: below("tenants/t1") },
  "rewritten folder": { lives: ["nightly rewrite", "rewrite, previews"], deletes: itsFolder },
  "deep app": { lives: ["one deep root"], deletes: itsFolderIn("acme/prod/") },
};
