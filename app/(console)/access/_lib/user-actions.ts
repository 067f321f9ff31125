import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { UserView } from "#core/platform/access/contract.ts";

/** Actions on a user besides changing roles. */
export type UserAction =
  | "password"
  | "secondFactor"
  | "sessions"
  | "breakGlassOn"
  | "breakGlassOff"
  | "disable"
  | "enable"
  | "remove";

type UserActionTexts = {
  title: string;
  /** What the user loses, and then what stays. */
  lines: readonly string[];
  confirm: string;
  danger: boolean;
  failed: string;
};

const describeEndingSessions = ({ sessions }: UserView): string =>
  sessions === 0
    ? ""
    : ` ${sessions === 1 ? "Their session ends" : `Their ${sessions} sessions end`} immediately.`;

const describePasskeys = ({ ways }: UserView): string =>
  ways.passkeys === 0 ? "" : formatCountWithNoun(ways.passkeys, "passkey");

/** Describes the configured methods: `the authenticator app with its recovery codes, and 2 passkeys`. */
function describeTwoFactorMethods(user: UserView): string {
  const app = user.ways.code ? "the authenticator app and its recovery codes" : "";
  return [app, describePasskeys(user)].filter((part) => part !== "").join(", and ");
}

function describeTokenEffect({ tokens }: UserView, singular: string, plural: string): string {
  if (tokens === 0) return "";
  return tokens === 1 ? ` Their API token ${singular}.` : ` Their ${tokens} API tokens ${plural}.`;
}

/** The texts of the confirmation dialog: what happens, and what doesn't. */
export function describeUserAction(action: UserAction, user: UserView): UserActionTexts {
  const { name } = user;
  switch (action) {
    case "password":
      return {
        title: `Reset password for ${name}`,
        lines: [
          `Their password stops working.${describeEndingSessions(user)}`,
          "You'll get a one-time password to send them. They choose a new password when they sign in.",
        ],
        confirm: "Reset password",
        danger: true,
        failed: "Could not reset the password.",
      };
    case "secondFactor":
      return {
        title: `Reset two-factor authentication for ${name}`,
        lines: [
          `Removes ${describeTwoFactorMethods(user)}.${describeEndingSessions(user)}`,
          "Until they set up two-factor authentication again, their password alone is enough to sign in. Verify that the request really came from them.",
        ],
        confirm: "Reset two-factor authentication",
        danger: true,
        failed: "Could not reset two-factor authentication.",
      };
    case "sessions":
      return {
        title: `Sign out ${name} everywhere`,
        lines: [
          `Signs them out of ${formatCountWithNoun(user.sessions, "session")}. They can sign in again, and their API tokens keep working.`,
        ],
        confirm: user.sessions === 1 ? "End session" : `End ${user.sessions} sessions`,
        danger: true,
        failed: "Could not end the sessions.",
      };
    case "breakGlassOn":
      return {
        title: `Make ${name} a break-glass account`,
        lines: [
          "They can sign in with their password while the identity provider is down, even if other local accounts can't.",
          "Store the password somewhere safe, and check the audit log whenever it is used.",
        ],
        confirm: "Make break-glass account",
        danger: false,
        failed: "Could not change break-glass access.",
      };
    case "breakGlassOff":
      return {
        title: `Remove break-glass access for ${name}`,
        lines: [
          "If only break-glass accounts can sign in with a password, they can no longer sign in.",
          "Their roles don't change.",
        ],
        confirm: "Remove break-glass access",
        danger: false,
        failed: "Could not change break-glass access.",
      };
    case "disable":
      return {
        title: `Disable ${name}`,
        lines: [
          `They can no longer sign in.${describeEndingSessions(user)}${describeTokenEffect(user, "is rejected", "are rejected")}`,
          "Nothing is deleted. You can enable the account again at any time.",
        ],
        confirm: `Disable ${name}`,
        danger: true,
        failed: "Could not disable the user.",
      };
    case "enable":
      return {
        title: `Enable ${name}`,
        lines: [
          `They can sign in again with the same roles.${describeTokenEffect(user, "works again, unless it has expired", "work again, unless they have expired")}`,
        ],
        confirm: `Enable ${name}`,
        danger: false,
        failed: "Could not enable the user.",
      };
    case "remove":
      return {
        title: `Remove ${name}`,
        lines: [
          `Deletes the account with its password and two-factor setup.${describeEndingSessions(user)}${describeTokenEffect(user, "is revoked", "are revoked")}`,
          "Their snapshots are kept, and so is their name in the audit log.",
        ],
        confirm: `Remove ${name}`,
        danger: true,
        failed: "Could not remove the user.",
      };
    default:
      return action satisfies never;
  }
}
