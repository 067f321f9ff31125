import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { SignInOffer } from "#core/platform/access/contract.ts";
import { passwordCharsMin } from "#core/platform/access/names.ts";
import css from "./access.module.css";
import { AccessFrame } from "./access-frame.tsx";
import { PolicyPanel } from "./policy-panel.tsx";

/** The sign-in policy, and the settings that are read-only, because they come from environment variables that no session can change. */
export function SignInFacts({ offer, callbackUrl }: { offer: SignInOffer; callbackUrl: string }) {
  return (
    <AccessFrame tab="sign-in">
      <div className={css.columns}>
        <div className="stack gap16">
          <PolicyPanel provider={offer.provider} />
          <Panel>
            <PanelHeader title="Current settings" sub="from environment variables" />
            <PanelBody>
              <FactList
                facts={[
                  { label: "Identity provider", value: offer.provider ?? <span className="t3">none</span> },
                  { label: "Local accounts", value: describeLocalAccounts(offer) },
                  { label: "Passkeys", value: <PasskeyState offer={offer} /> },
                  {
                    label: "Passwords",
                    value: `at least ${passwordCharsMin} characters, stored as scrypt hashes`,
                  },
                  { label: "Sign-in attempts", value: "rate-limited per account and IP address" },
                ]}
              />
              {offer.passkeys.reason !== null && (
                <Note className={css.below ?? ""} title="Passkeys are disabled.">
                  {offer.passkeys.reason}
                </Note>
              )}
            </PanelBody>
          </Panel>
        </div>
        <Panel>
          <PanelHeader title="Set up an identity provider" sub="OpenID Connect: Okta, Entra ID, Keycloak …" />
          <PanelBody className="stack">
            <dl className={css.variables}>
              {variables.map(([name, meaning]) => (
                <div key={name}>
                  <dt className="mono">{name}</dt>
                  <dd>{meaning}</dd>
                </div>
              ))}
            </dl>
            <Note>
              Register <span className="mono">{callbackUrl}</span> as the redirect URI.
            </Note>
          </PanelBody>
        </Panel>
      </div>
    </AccessFrame>
  );
}

function describeLocalAccounts({ localSignIn, provider }: SignInOffer): string {
  if (localSignIn === "break-glass") return "break-glass accounts only";
  return provider === null ? "all" : `all, in addition to ${provider}`;
}

function PasskeyState({ offer }: { offer: SignInOffer }) {
  return offer.passkeys.available ? (
    <StateText state="ok" word="available under Your account" />
  ) : (
    <span className="t3">not available</span>
  );
}

const variables: readonly (readonly [name: string, meaning: string])[] = [
  [
    "SNAPKEEP_OIDC_ISSUER",
    "Issuer URL of the provider. Snapkeep discovers the provider's endpoints from it.",
  ],
  ["SNAPKEEP_OIDC_CLIENT_ID", "Client ID registered with the provider."],
  ["SNAPKEEP_OIDC_CLIENT_SECRET", "Client secret. Append _FILE to the name to read it from a file."],
  ["SNAPKEEP_OIDC_NAME", "Name on the sign-in button: Continue with …"],
  ["SNAPKEEP_OIDC_ROLES", "Maps groups to roles: sre=operator, dba=restorer@prod-us/dc1"],
  ["SNAPKEEP_OIDC_GROUPS_CLAIM", "Claim that lists a user's groups. Default: groups."],
  ["SNAPKEEP_OIDC_DEFAULT_ROLE", "Role for users in none of these groups. If unset, they can't sign in."],
  ["SNAPKEEP_OIDC_ALLOWED_DOMAINS", "Allows only verified email addresses in these domains."],
  [
    "SNAPKEEP_OIDC_TRUST_EMAIL",
    "Set to true to treat email addresses as verified if the provider doesn't report their status.",
  ],
  [
    "SNAPKEEP_OIDC_TWO_FACTOR_ACR",
    "acr values that count as two-factor authentication if the amr claim doesn't report it.",
  ],
  ["SNAPKEEP_LOCAL_SIGN_IN", "Which local accounts can sign in: all, or break-glass."],
  ["SNAPKEEP_BASE_URL", "Public URL of Snapkeep. Passkeys and the identity provider are tied to it."],
];
