export { createDeclaredTokens, type DeclaredTokens } from "./declared-tokens.ts";
export { createTokenOperations } from "./operations.ts";
export { createTokenService, parseTokenGrants, type TokenService } from "./service.ts";
export { createTokenStore } from "./store.ts";
