import { existsSync } from "node:fs";
import path from "node:path";
import { stripQuotes } from "../text/pasted-text.ts";

const ownVariable = /^(?:SNAPKEEP|CONSUL)_|_PROXY$/i;
const pathVariable =
  /_FILE$|^SNAPKEEP_(?:DATA|ARCHIVES|SETTINGS)$|^CONSUL_(?:BIN|CACERT|CAPATH|CLIENT_CERT|CLIENT_KEY|LICENSE_PATH)$/;
export const isPathSetting = (name: string): boolean => pathVariable.test(name);
/** Passwords and names can contain anything. */
const freeText = /^SNAPKEEP_(?:(?:NEW_)?SECRET|DEMO|OIDC_(?:CLIENT_SECRET|NAME|ROLES))$/;

/**
 * Reads a variable as a shell would have. Environment files of systemd and Docker leave a comment, `~` and, in Docker,
 * quotes in the value. A path that exists as it is written stays, because an installation has its data there.
 */
export function normalizeSettingValue(name: string, value: string, home: string | undefined): string {
  if (!ownVariable.test(name) || freeText.test(name)) return value;
  if (name === "CONSUL_HTTP_AUTH" || value.includes("-----BEGIN")) return stripQuotes(value);
  if (pathVariable.test(name) && existsSync(value.trim())) return value;
  const [, quoted] = /^\s*(["'`](?:.*?)["'`])\s+#/s.exec(value) ?? [];
  const text = stripQuotes(
    quoted ?? (stripQuotes(value) === value.trim() ? value.replace(/(?:^|\s)#.*/s, "") : value),
  );
  return pathVariable.test(name) && home && /^~(?:\/|$)/.test(text) ? path.join(home, text.slice(1)) : text;
}

/** Whether a path still has a comment, quotes, `~` or a variable that no shell has replaced. */
export const hasShellSyntaxInPath = (name: string, text: string): boolean =>
  pathVariable.test(name) && !text.includes("-----BEGIN") && /^["'`~]|\s#|(?:^|\/)\$[{A-Z]/.test(text.trim());
