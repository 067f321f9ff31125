import { actionQuery, apiQuery } from "#app/_client/requests/api-query.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { getSignInPolicy, listUsers } from "./actions.ts";

export const usersQuery = actionQuery("people", "people.list", listUsers);
export const policyQuery = actionQuery("people", "people.signInPolicy", getSignInPolicy);
export const tokensQuery = apiQuery<{ tokens: TokenView[] }>("tokens", "/tokens", { every: false });
