import { defineOperation } from "#core/engine/db/index.ts";
import {
  tokenAuditFields as auditFields,
  createdToken,
  createTokenInput,
  tokenList,
  tokenRef,
} from "./contract.ts";
import type { TokenService } from "./service.ts";

export function createTokenOperations(tokens: TokenService) {
  return {
    "tokens.list": defineOperation({
      api: ["GET /tokens", "List API tokens, without the tokens themselves"],
      output: tokenList,
      permission: "token.make",
      audit: "none",
      auditAction: "token.list",
      target: () => ({ kind: "token", id: null, label: "API tokens" }),
      run: async (context) => ({ tokens: await tokens.list(context.caller) }),
    }),
    "tokens.create": defineOperation({
      input: createTokenInput,
      output: createdToken,
      permission: "token.make",
      audit: "change",
      signIn: "recent",
      auditAction: "token.create",
      auditFields,
      target: (_, input) => ({ kind: "token", id: null, label: input.name }),
      run: async (context, input) => {
        const created = await tokens.create(input, context.caller, context.tx);
        context.subject.target = { ...context.subject.target, id: created.token.id };
        context.changed(null, created.token);
        return created;
      },
    }),
    "tokens.revoke": defineOperation({
      api: ["DELETE /tokens/{id}", "Revoke a token"],
      input: tokenRef,
      output: tokenRef,
      permission: "token.make",
      audit: "change",
      signIn: "recent",
      auditAction: "token.revoke",
      auditFields,
      target: async (context, input) => {
        const { name } = await tokens.get(input.id, context.caller);
        return { kind: "token", id: input.id, label: name };
      },
      run: async (context, input) => {
        const before = await tokens.get(input.id, context.caller);
        const revokedAt = await tokens.revoke(input.id, context.tx);
        context.changed(before, { ...before, revokedAt });
        return { id: input.id };
      },
    }),
  };
}
