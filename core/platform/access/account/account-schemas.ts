import { z } from "zod";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { datacenterFields } from "#core/kernel/operations/common-outputs.ts";
import { passwordCharsMax } from "../names.ts";
import { passwordSchema } from "../users/grant-schemas.ts";
import { grantView, signInMethods } from "../users/user-schemas.ts";

/** Browsers bind passkeys to a host name, never to an IP address. */
export const passkeySupport = z.object({
  available: z.boolean(),
  /** Why passkeys are unavailable, or null. */
  reason: z.string().nullable(),
});

export const accountView = z.object({
  id: z.string(),
  name: z.string(),
  role: z.string(),
  grants: z.array(grantView),
  /** Those of the folder role, unless their cluster was removed. */
  folders: z.array(z.object({ ...datacenterFields, folder: z.string() })),
  grantsFrom: z.string(),
  breakGlass: z.boolean(),
  /** How this session started. */
  signedInWith: z.string(),
  ways: signInMethods,
  /** Unused recovery codes. 0 without an authenticator app. */
  recoveryCodesLeft: z.number().int(),
  passkeySupport,
});

const currentPassword = z.string().min(1, "Enter your current password").max(passwordCharsMax);
/** The six digits of an authenticator app. Users may type a space in the middle. */
export const codeSchema = z
  .string()
  .max(100, "Enter the 6-digit code")
  .transform((text) => text.replace(/\s/g, ""))
  .pipe(z.string().regex(/^\d{6}$/, "Enter the 6-digit code"));

export const changePasswordInput = z.object({ currentPassword, newPassword: passwordSchema });
export const endedOtherSessions = z.object({ ended: z.number().int() });

const sessionView = z.object({
  id: z.string(),
  startedAt: z.iso.datetime(),
  /** The last activity, to a minute. */
  lastSeenAt: z.iso.datetime(),
  expiresAt: z.iso.datetime(),
  address: z.string().nullable(),
  userAgent: z.string().nullable(),
  signedInWith: z.string(),
  /** The session of this request. */
  current: z.boolean(),
});
export const sessionList = z.object({ sessions: z.array(sessionView) });
export const sessionRef = z.object({ id: idInput });

/** For changes of the user's own sign-in. */
export const currentPasswordInput = z.object({ password: currentPassword });
/** The new secret in three forms: as text, as a link and as a QR code. */
export const totpBegun = z.object({
  secret: z.string(),
  uri: z.string(),
  /** An SVG path in a square of `size` units with a margin, to be drawn black on white. */
  qr: z.object({ size: z.number().int(), path: z.string() }),
});
export const confirmTotpInput = z.object({ code: codeSchema });
/** Shown here and never again; each works once. */
export const recoveryCodes = z.object({ recoveryCodes: z.array(z.string()) });

const passkeyName = z.string().trim().min(1, "Enter a name").max(60, "At most 60 characters");
export const passkeyView = z.object({
  id: z.string(),
  name: z.string(),
  createdAt: z.iso.datetime().nullable(),
  /** Synchronized between the user's devices, for example by a phone's password manager. */
  synced: z.boolean(),
});
export const passkeyList = z.object({ passkeys: z.array(passkeyView), passkeySupport });
export const passkeyRef = z.object({ id: idInput });
/** The `optionsJSON` for `startRegistration` or `startAuthentication` of @simplewebauthn/browser. */
export const passkeyOptions = z.object({ options: z.looseObject({ challenge: z.string() }) });
/** A response with a chain of certificates has about 10,000. */
const maxJsonLength = 200_000;
/** The browser's unchanged response. */
export const passkeyResponse = z
  .looseObject({ id: z.string().max(2_000), rawId: z.string().max(2_000) })
  .refine(
    (response) => JSON.stringify(response).length <= maxJsonLength,
    `must have at most ${maxJsonLength} characters`,
  )
  .meta({ maxJsonLength });
export const finishPasskeyInput = z.object({ name: passkeyName, response: passkeyResponse });
export const renamePasskeyInput = passkeyRef.extend({ name: passkeyName });
export const emptyOutput = z.object({});

export type OwnAccountView = z.output<typeof accountView>;
export type SessionView = z.output<typeof sessionView>;
export type TotpBegun = z.output<typeof totpBegun>;
export type PasskeyView = z.output<typeof passkeyView>;
export type PasskeySupport = z.output<typeof passkeySupport>;
export type FinishPasskeyInput = z.input<typeof finishPasskeyInput>;
