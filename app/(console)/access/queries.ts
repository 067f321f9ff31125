import { actionQuery, apiQuery } from "#app/_client/api-query.ts";
import type { TokenView } from "#core/tokens/contract.ts";
import { getSignInPolicy, listPeople } from "./actions.ts";

export const peopleQuery = actionQuery("people", "people.list", listPeople);
export const policyQuery = actionQuery("people", "people.signInPolicy", getSignInPolicy);
export const tokensQuery = apiQuery<{ tokens: TokenView[] }>("tokens", "/tokens", { every: false });
