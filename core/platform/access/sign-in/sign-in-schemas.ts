import { z } from "zod";
import { codeSchema, type PasskeySupport, passkeyResponse } from "../account/account-schemas.ts";
import { passwordCharsMax } from "../names.ts";
import { newUsernameSchema, passwordSchema } from "../users/grant-schemas.ts";

export const signInInput = z.object({
  // Phones capitalize the first letter, and user names have no capitals.
  username: z.string().trim().toLowerCase().min(1).max(40),
  password: z.string().min(1).max(passwordCharsMax),
  /** Required after a one-time password. */
  newPassword: passwordSchema.optional(),
});
/** The second step: a code of the authenticator app or a recovery code. */
export const secondFactorInput = z
  .object({
    code: codeSchema.optional(),
    recoveryCode: z.string().trim().min(1).max(40).optional(),
    newPassword: passwordSchema.optional(),
  })
  .refine((input) => (input.code === undefined) !== (input.recoveryCode === undefined), {
    message: "Enter a code or a recovery code",
    path: ["code"],
  });
export const passkeySignInInput = z.object({ response: passkeyResponse });
export const setupInput = z.object({
  setupToken: z
    .string()
    // Users copy the whole line of the output.
    .transform((text) => text.replace(/^\s*setup token:/i, "").trim())
    .pipe(z.string().min(1, "Enter the setup token from Snapkeep's output").max(200)),
  username: newUsernameSchema,
  password: passwordSchema,
});

export type SignInInput = z.input<typeof signInInput>;
export type SecondFactorInput = z.input<typeof secondFactorInput>;
export type PasskeySignInInput = z.input<typeof passkeySignInInput>;
export type SetupInput = z.input<typeof setupInput>;

/** What is still required after the password. `done`: a session exists. */
export type SignInStep = "done" | "code" | "password";

/** The options of the sign-in page. They don't need a request to the identity provider, which may be down. */
export type SignInOffer = {
  provider: string | null;
  localSignIn: "all" | "break-glass";
  passkeys: PasskeySupport;
};

/** Why a sign-in with the identity provider failed, as a part of the URL that the browser returns to. */
export const providerProblems = [
  "groups",
  "many-groups",
  "domain",
  "disabled",
  "expired",
  "unreachable",
  "refused",
] as const;
export type ProviderProblem = (typeof providerProblems)[number];

export function describeProviderProblem(problem: ProviderProblem, provider: string): string {
  switch (problem) {
    case "groups":
      return `None of your groups in ${provider} has a role in Snapkeep. Contact your Snapkeep administrator.`;
    case "many-groups":
      return `${provider} didn't send your groups, because you are a member of too many. Ask your Snapkeep administrator to have it send only the groups assigned to Snapkeep.`;
    case "domain":
      return `Your email address in ${provider} is not verified, or its domain is not allowed.`;
    case "disabled":
      return "This account is disabled. Contact your Snapkeep administrator.";
    case "expired":
      return "This sign-in has expired, was already used or was started in another browser. Start again.";
    case "unreachable":
      return `${provider} is not responding. Local accounts still work.`;
    case "refused":
      return `${provider} did not confirm your identity. If that happens again, ask your Snapkeep administrator, who finds the reason in the audit log.`;
    default:
      return problem satisfies never;
  }
}

/** Returns a path on this site. Anything that leads to another site becomes the start page. */
export function toSafeNextPath(text: unknown): string {
  const here = "http://snapkeep.invalid";
  // Resolved like in a browser, which treats `//host`, `/\\host` and a tab in between as another site.
  if (typeof text !== "string" || !text.startsWith("/") || !URL.canParse(text, here)) return "/";
  const url = new URL(text, here);
  const path = `${url.pathname}${url.search}${url.hash}`;
  return url.origin === here && !path.startsWith("//") ? path : "/";
}
