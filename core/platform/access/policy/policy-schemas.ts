import { z } from "zod";
import { codeSchema, passkeyResponse } from "../account/account-schemas.ts";
import { passwordCharsMax, policyMinutesMax, policyMinutesMin, twoFactorScopes } from "../names.ts";

const minutes = z.number().int().min(policyMinutesMin).max(policyMinutesMax).nullable();

export const signInPolicy = z.object({
  twoFactor: z.enum(twoFactorScopes),
  /** An administrator's statement that the identity provider requires two factors, whatever its ID tokens say. */
  providerEnforcesTwoFactor: z.boolean().default(false),
  /** How long a sign-in counts as recent. null: no operation asks again. */
  recentMinutes: minutes,
  /** A session ends after this time without activity. null: only after twelve hours. */
  idleMinutes: minutes,
});

export const setSignInPolicyInput = signInPolicy.extend({
  /** false: refuses a policy that can lock out other users, so that a page can ask first. */
  force: z.boolean().default(true),
});

export const savedSignInPolicy = signInPolicy.extend({
  /** Names the users whom the policy can lock out. */
  warning: z.string().nullable(),
});

/** What this session still needs, and how its user can prove their identity. */
export const confirmationView = z.object({
  userId: z.string(),
  name: z.string(),
  lacks: z.enum(["enrollment", "two-factor", "recent"]).nullable(),
  password: z.boolean(),
  /** A code of the authenticator app, or a recovery code. */
  code: z.boolean(),
  passkey: z.boolean(),
  /** The identity provider's name, if the user signs in there. */
  provider: z.string().nullable(),
});

const proof = z.discriminatedUnion("with", [
  z.object({
    with: z.literal("password"),
    text: z.string().min(1, "Enter your password").max(passwordCharsMax),
  }),
  z.object({ with: z.literal("code"), text: codeSchema }),
  z.object({
    with: z.literal("recovery code"),
    text: z.string().trim().min(1, "Enter a recovery code").max(40),
  }),
  z.object({ with: z.literal("passkey"), response: passkeyResponse }),
]);

export const confirmInput = z.object({ proof });

export type SignInPolicy = z.output<typeof signInPolicy>;
export type ConfirmationView = z.output<typeof confirmationView>;
export type SignInProof = z.output<typeof proof>;
