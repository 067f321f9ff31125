import { withQuery } from "#app/_client/url/with-query.ts";
import { normalizeForSearch } from "#app/_ui/table/arrange.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { navigationAreas, settingsAreas } from "../areas.ts";
import { colorSchemeOptions } from "../color-schemes.ts";
import type { GlobalSearchActions, GlobalSearchResult } from "./search-result.ts";

/** Whether the viewer has a permission in a scope, or without one, anywhere. */
export type ViewerPermissionCheck = (permission: Permission, scope?: Scope) => boolean;

type Page = { name: string; href: string; permission?: Permission; scope?: Scope };

const pages: readonly Page[] = [
  ...navigationAreas,
  ...settingsAreas,
  { name: "Drills", href: "/drills" },
  { name: "Partial restores", href: "/restores" },
  { name: "Retention", href: "/schedules" },
  { name: "Run history", href: "/schedules/runs" },
  { name: "Copies", href: "/destinations/copies" },
  { name: "Notification channels", href: "/alerts" },
  { name: "Alert history", href: "/alerts/history" },
  { name: "Trends", href: "/snapshots?chart=size" },
  { name: "Users", href: "/access?tab=people", permission: "access.manage", scope: everywhere },
  { name: "API tokens", href: "/access?tab=tokens" },
  { name: "Roles", href: "/access?tab=roles" },
  { name: "Sign-in policy", href: "/access?tab=sign-in" },
  { name: "Your account", href: "/account" },
  { name: "API reference", href: "/api-reference" },
  { name: "Docs", href: "/manual" },
];

/** What else people call a page, or look for on it. */
const keywords: Record<string, string> = {
  Snapshots: "backups history upload import download",
  Destinations: "settings s3 azure bucket",
  Clusters: "settings",
  Access: "settings",
  "Notification channels": "notifications slack webhook heartbeat",
  Trends: "chart size duration staleness",
  "Sign-in policy": "sign in login sso oidc identity provider",
  "Your account": "settings password passkeys two-factor 2fa sessions",
  Docs: "manual help documentation",
};

/** Enter must not end the session of someone who looks for `out/` or the audit log. */
const signOutCommands = ["signout", "logout", "logoff"];

/**
 * The pages, themes and users that match, and signing out. `likely` ones come before keys: a part of a page's name, or
 * whole words. Otherwise, "da" and Enter would change the theme instead of finding `data/`.
 */
export function findPagesAndActions(
  lower: string,
  may: ViewerPermissionCheck,
  usernames: readonly string[],
  { setScheme, signOut }: GlobalSearchActions,
): { likely: GlobalSearchResult[]; others: GlobalSearchResult[] } {
  const results: GlobalSearchResult[] = [
    ...pages
      .filter(({ permission, scope }) => permission === undefined || may(permission, scope))
      .map(({ name, href }) => ({ id: `page ${name}`, label: name, hint: "page", href })),
    ...colorSchemeOptions.map(({ value, label }) => ({
      id: `theme ${value}`,
      label: `${label} theme`,
      hint: "color mode",
      act: () => setScheme(value),
    })),
    ...usernames.map((name) => ({
      id: `user ${name}`,
      label: name,
      hint: "user",
      href: withQuery("/access", { tab: "people", filter: name }),
    })),
  ];
  const typedWords = lower.split(/\s+/);
  const toSearchText = ({ label, hint }: GlobalSearchResult): string =>
    normalizeForSearch(`${label} ${hint === "page" ? (keywords[label] ?? "") : hint}`);
  const isStrongMatch = (result: GlobalSearchResult): boolean =>
    (result.hint === "page" && normalizeForSearch(result.label).includes(lower)) ||
    typedWords.every((word) => toSearchText(result).split(" ").includes(word));
  const matches = results.filter((result) => typedWords.every((word) => toSearchText(result).includes(word)));
  const likely = matches.filter(isStrongMatch);
  const others = matches.filter((result) => !isStrongMatch(result));
  const command = lower.replace(/[ -]/g, "");
  const leave: GlobalSearchResult = { id: "sign out", label: "Sign out", hint: "action", act: signOut };
  if (signOutCommands.includes(command)) likely.push(leave);
  else if (
    command.length >= 4 &&
    signOutCommands.some((signOutCommand) => signOutCommand.startsWith(command))
  )
    others.push(leave);
  return { likely, others };
}
