import type { SignInPolicy } from "../contract.ts";
import type { AccessStore } from "../store.ts";
import type { OidcSettings } from "./oidc-settings.ts";
import type { Claims } from "./provider-claims.ts";

/** The methods of RFC 8176 by what they prove: something that the user knows, has or is. */
const factors = [
  ["pwd", "pin", "kba"],
  ["otp", "hwk", "swk", "pop", "sc", "sms", "tel"],
  ["fpt", "face", "iris", "retina", "vbm"],
];
/** Google only sends `amr` on request. By the standard, a claim that a provider lacks is no error. */
const methodsRequest = JSON.stringify({ id_token: { amr: { essential: true } } });
const sendsTimeKey = "sign-in.providerSendsTime";

/** Whether the provider reports two-factor authentication: by its methods (`amr`) or by a configured level (`acr`). */
export function hasTwoFactorClaim(
  { amr, acr }: Claims,
  { twoFactorAcr }: Pick<OidcSettings, "twoFactorAcr">,
): boolean {
  if (typeof acr === "string" && twoFactorAcr.includes(acr)) return true;
  const methods = [amr].flat().map((method) => String(method).toLowerCase());
  if (methods.includes("mfa")) return true;
  return factors.filter((factor) => factor.some((method) => methods.includes(method))).length >= 2;
}

/**
 * What the policy asks of the provider, as parameters of the redirect. The browser can remove them, so only the claims
 * of the ID token count.
 * @param mustReauthenticate the user must authenticate, even with a session at the provider.
 */
export function buildProviderAuthParams(
  policy: SignInPolicy,
  settings: OidcSettings,
  mustReauthenticate: boolean,
): Record<string, string> {
  const asksLevel = policy.twoFactor !== "off" && settings.twoFactorAcr.length > 0;
  const asksMethods = policy.twoFactor !== "off" && !policy.providerEnforcesTwoFactor;
  return {
    ...(asksMethods ? { claims: methodsRequest } : {}),
    ...(asksLevel ? { acr_values: settings.twoFactorAcr.join(" ") } : {}),
    ...(mustReauthenticate ? { prompt: "login", max_age: "0" } : {}),
  };
}

/**
 * When the user authenticated at the provider. Some providers never send `auth_time`, and their users must still be
 * able to restore, so a sign-in counts there if Snapkeep asked to authenticate again. If a provider has sent it before,
 * a token without it comes from a request without `max_age`, and proves nothing.
 */
export async function resolveAuthTime(
  claims: Claims,
  { issuer, again: mustReauthenticate }: { issuer: string; again: boolean },
  store: AccessStore,
  nowMs: number,
): Promise<Date> {
  const sendsTime = (await store.readSetting(sendsTimeKey)) === issuer;
  if (typeof claims.auth_time !== "number") return new Date(mustReauthenticate && !sendsTime ? nowMs : 0);
  if (!sendsTime) await store.writeSetting(sendsTimeKey, issuer);
  return new Date(Math.max(0, Math.min(nowMs, claims.auth_time * 1_000)));
}
