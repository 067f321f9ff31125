import { z } from "zod";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { twoFactorStates } from "../names.ts";
import { newUserGrantsSchema, newUsernameSchema } from "./grant-schemas.ts";

/** A stored role. It may no longer exist. */
export const grantView = z.object({
  role: z.string(),
  clusterId: z.string().nullable(),
  datacenter: z.string().nullable(),
  folder: z.string().optional(),
});

/** The user's sign-in methods. */
export const signInMethods = z.object({
  password: z.boolean(),
  /** An authenticator app is required after the password. */
  code: z.boolean(),
  passkeys: z.number().int(),
  /** The identity provider's name, or null for a local account. */
  provider: z.string().nullable(),
});

const userView = z.object({
  id: z.string(),
  name: z.string(),
  grants: z.array(grantView),
  /** "setup", "console", "command line", "groups sre, dba", "default role" */
  grantsFrom: z.string(),
  /** The strongest role, or "none". */
  role: z.string(),
  breakGlass: z.boolean(),
  disabledAt: z.iso.datetime().nullable(),
  lastSignInAt: z.iso.datetime().nullable(),
  createdAt: z.iso.datetime(),
  ways: signInMethods,
  twoFactor: z.enum(twoFactorStates),
  /** Has only used a one-time password so far, and must still choose their own. */
  mustChangePassword: z.boolean(),
  sessions: z.number().int(),
  /** Valid API tokens. */
  tokens: z.number().int(),
  /** The user of this request. */
  you: z.boolean(),
  /** Why this user can't be disabled, removed or get a weaker role, or null. */
  keptBecause: z.string().nullable(),
});

export const userList = z.object({
  people: z.array(userView),
  /** The identity provider's name, or null. */
  provider: z.string().nullable(),
  /** "break-glass": other local accounts can't sign in. */
  localSignIn: z.enum(["all", "break-glass"]),
});

export const userRef = z.object({ id: idInput });
export const createUserInput = z.object({
  name: newUsernameSchema,
  grants: newUserGrantsSchema.min(1, "Select at least one role"),
  breakGlass: z.boolean().default(false),
});
export const setGrantsInput = userRef.extend({ grants: newUserGrantsSchema });
export const setBreakGlassInput = userRef.extend({ breakGlass: z.boolean() });

/** A one-time password. It is only shown here, and the administrator must pass it on. */
export const oneTimePassword = z.object({ id: z.string(), name: z.string(), password: z.string() });
export const endedSessions = z.object({ id: z.string(), ended: z.number().int() });

export type UserView = z.output<typeof userView>;
export type UserList = z.output<typeof userList>;
export type OneTimePassword = z.output<typeof oneTimePassword>;
