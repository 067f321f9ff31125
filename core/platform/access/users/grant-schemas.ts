import { z } from "zod";
import { datacenterInput, idInput } from "#core/kernel/operations/common-inputs.ts";
import { folderInput } from "#core/kernel/operations/folder-input.ts";
import {
  isRoleOnlyForAllClusters,
  limitedAuditorText,
  passwordCharsMax,
  passwordCharsMin,
  roles,
} from "../names.ts";

export const grantSchema = z.object({
  role: z.enum(roles),
  clusterId: idInput.nullable().default(null),
  datacenter: datacenterInput.nullable().default(null),
  folder: folderInput.optional().describe("Only for the role folder."),
});
export const grantsSchema = z
  .array(grantSchema)
  .max(50, "At most 50 roles")
  .refine((grants) => grants.every((grant) => grant.clusterId !== null || grant.datacenter === null), {
    message: "Select the cluster of the datacenter",
  })
  .refine((grants) => grants.every(({ role, folder }) => role === "folder" || folder === undefined), {
    message: "Only the folder role can be limited to a folder",
  })
  .refine(
    (grants) =>
      grants.every(
        ({ role, datacenter, folder }) => role !== "folder" || (datacenter !== null && folder !== undefined),
      ),
    { message: "The folder role needs a cluster, a datacenter and a folder" },
  );

/** The roles that a user can be given. */
export const newUserGrantsSchema = grantsSchema.refine(
  (grants) => grants.every(({ role, clusterId }) => clusterId === null || !isRoleOnlyForAllClusters(role)),
  { message: limitedAuditorText },
);
/** A token's commands need no flags for the datacenter of its folders. */
export const newTokenGrantsSchema = newUserGrantsSchema
  .refine((grants) => new Set(grants.map(({ role }) => role === "folder")).size <= 1, {
    message: "A token with the folder role can't have other roles",
  })
  .refine(
    (grants) =>
      grants.every(
        ({ role, clusterId, datacenter }) =>
          role !== "folder" || (clusterId === grants[0]?.clusterId && datacenter === grants[0].datacenter),
      ),
    { message: "A token's folders must be in one datacenter. Create a token for each datacenter" },
  );

export const usernameSchema = z
  .string()
  .trim()
  .regex(
    /^[a-z0-9][a-z0-9._-]{1,39}$/,
    "Use 2 to 40 characters: a-z, 0-9, dot, dash and underscore. Start with a letter or digit",
  );

/** For the name of a new account: the sign-in ignores capitals, too. */
export const newUsernameSchema = z.string().max(1_000).toLowerCase().pipe(usernameSchema);

export const passwordSchema = z
  .string()
  .min(passwordCharsMin, `At least ${passwordCharsMin} characters`)
  .max(passwordCharsMax, `At most ${passwordCharsMax} characters`);
