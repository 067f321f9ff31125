import { actionQuery } from "#app/_client/requests/api-query.ts";
import { getAccount, listPasskeys, listSessions } from "./actions.ts";

export const accountQuery = actionQuery("account", "account.get", getAccount);
export const sessionsQuery = actionQuery("account", "account.sessions", listSessions);
export const passkeysQuery = actionQuery("account", "account.passkeys", listPasskeys);
