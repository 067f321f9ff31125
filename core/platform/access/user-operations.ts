import { type ActContext, defineOperation } from "#core/engine/db/index.ts";
import { everywhere } from "#core/kernel/scope.ts";
import {
  createUserInput,
  endedSessions,
  oneTimePassword,
  setBreakGlassInput,
  setGrantsInput,
  userList,
  userRef,
} from "./contract.ts";
import { createPolicyOperations } from "./policy-operations.ts";
import type { AccessService } from "./service.ts";

const scopes = [everywhere];
/** Where roles were assigned, for the users page. */
const from = ({ request }: ActContext) => (request.door === "cli" ? "command line" : "console");
/** The common settings of all changes to users, who belong to no cluster. */
const change = {
  permission: "access.manage",
  signIn: "recent",
  audit: "change",
  auditFields: ["name", "grants", "breakGlass", "disabled"],
} as const;

export function createUserOperations(deps: { access: AccessService }) {
  const { users, offer } = deps.access;
  const target = async (_: ActContext, input: { id: string }) => ({
    kind: "person",
    id: input.id,
    label: await users.readDisplayName(input.id),
    scopes,
  });
  /**
   * A user who manages access to one cluster must not learn which users exist, so known and unknown IDs get the same
   * answer.
   */
  const ofOne = { target, seenWith: "access.manage" } as const;

  return {
    ...createPolicyOperations(deps),
    "people.list": defineOperation({
      output: userList,
      permission: "access.manage",
      audit: "none",
      auditAction: "person.list",
      target: () => ({ kind: "person", id: null, label: "people", scopes }),
      run: async ({ caller }) => {
        const list = await users.list(caller.kind === "person" ? caller.userId : null);
        return { people: list, provider: offer.provider, localSignIn: offer.localSignIn };
      },
    }),
    "people.create": defineOperation({
      input: createUserInput,
      output: oneTimePassword,
      ...change,
      auditAction: "person.add",
      target: (_, input) => ({ kind: "person", id: null, label: input.name, scopes }),
      run: async (context, input) => {
        const made = await users.create({ ...input, from: from(context), password: null }, context.tx);
        context.subject.target = { ...context.subject.target, id: made.id };
        context.changed(null, made.record);
        return { id: made.id, name: input.name, password: made.password ?? "" };
      },
    }),
    "people.setGrants": defineOperation({
      input: setGrantsInput,
      output: userRef,
      ...change,
      auditAction: "person.grants",
      ...ofOne,
      run: async (context, { id, grants }) => {
        const { before, after } = await users.setGrants(id, grants, from(context), context.tx);
        context.changed(before, after);
        return { id };
      },
    }),
    "people.setBreakGlass": defineOperation({
      input: setBreakGlassInput,
      output: userRef,
      ...change,
      auditAction: "person.break_glass",
      ...ofOne,
      run: async (context, { id, breakGlass }) => {
        const { before, after } = await users.setBreakGlass(id, breakGlass, context.tx);
        context.changed(before, after);
        return { id };
      },
    }),
    "people.disable": createUserActionOperation("person.disable", "disable"),
    "people.enable": createUserActionOperation("person.enable", "enable"),
    "people.remove": createUserActionOperation("person.remove", "remove"),
    "people.resetPassword": defineOperation({
      input: userRef,
      output: oneTimePassword,
      ...change,
      auditAction: "person.reset_password",
      ...ofOne,
      run: async (context, { id }) => ({ id, ...(await users.resetPassword(id, context.tx)) }),
    }),
    "people.resetSecondFactor": defineOperation({
      input: userRef,
      output: userRef,
      ...change,
      auditAction: "person.reset_second_factor",
      ...ofOne,
      run: async (context, { id }) => {
        await users.resetSecondFactor(id, context.tx);
        return { id };
      },
    }),
    "people.endSessions": defineOperation({
      input: userRef,
      output: endedSessions,
      ...change,
      auditAction: "session.end",
      ...ofOne,
      run: async (context, { id }) => ({ id, ended: await users.endSessions(id, context.tx) }),
    }),
  };

  function createUserActionOperation(auditAction: string, act: "disable" | "enable" | "remove") {
    return defineOperation({
      input: userRef,
      output: userRef,
      ...change,
      auditAction,
      ...ofOne,
      run: async (context, { id }) => {
        const { before, after } = await users[act](id, context.tx);
        context.changed(before, after);
        return { id };
      },
    });
  }
}
