import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import {
  createUserInput,
  endedSessions,
  oneTimePassword,
  setBreakGlassInput,
  setGrantsInput,
  userList,
  userRef,
} from "../contract.ts";
import { createPolicyOperations } from "../policy/policy-operations.ts";
import type { AccessService } from "../service.ts";

const scopes = [everywhere];
/** Where roles were assigned, for the users page. */
const describeGrantSource = ({ request }: OperationRunContext) =>
  request.door === "cli" ? "command line" : "console";
/** The common settings of all changes to users, who belong to no cluster. */
const changeDefaults = {
  permission: "access.manage",
  signIn: "recent",
  audit: "change",
  auditFields: ["name", "grants", "breakGlass", "disabled"],
} as const;

/**
 * A user who manages access to one cluster must not learn which users exist, so known and unknown IDs get the same
 * answer.
 */
const createSingleUserTarget = ({ users }: AccessService) =>
  ({
    target: async (_: OperationRunContext, input: { id: string }) => ({
      kind: "person",
      id: input.id,
      label: await users.readDisplayName(input.id),
      scopes,
    }),
    seenWith: "access.manage",
  }) as const;

export function createUserOperations(deps: { access: AccessService }) {
  const { users, offer } = deps.access;
  const singleUserTarget = createSingleUserTarget(deps.access);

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
      ...changeDefaults,
      auditAction: "person.add",
      target: (_, input) => ({ kind: "person", id: null, label: input.name, scopes }),
      run: async (context, input) => {
        const createdUser = await users.create(
          { ...input, from: describeGrantSource(context), password: null },
          context.tx,
        );
        context.subject.target = { ...context.subject.target, id: createdUser.id };
        context.changed(null, createdUser.record);
        return { id: createdUser.id, name: input.name, password: createdUser.password ?? "" };
      },
    }),
    "people.setGrants": defineOperation({
      input: setGrantsInput,
      output: userRef,
      ...changeDefaults,
      auditAction: "person.grants",
      ...singleUserTarget,
      run: async (context, { id, grants }) => {
        const { before, after } = await users.setGrants(id, grants, describeGrantSource(context), context.tx);
        context.changed(before, after);
        return { id };
      },
    }),
    "people.setBreakGlass": defineOperation({
      input: setBreakGlassInput,
      output: userRef,
      ...changeDefaults,
      auditAction: "person.break_glass",
      ...singleUserTarget,
      run: async (context, { id, breakGlass }) => {
        const { before, after } = await users.setBreakGlass(id, breakGlass, context.tx);
        context.changed(before, after);
        return { id };
      },
    }),
    "people.resetPassword": defineOperation({
      input: userRef,
      output: oneTimePassword,
      ...changeDefaults,
      auditAction: "person.reset_password",
      ...singleUserTarget,
      run: async (context, { id }) => ({ id, ...(await users.resetPasswordAndEndSessions(id, context.tx)) }),
    }),
    "people.resetSecondFactor": defineOperation({
      input: userRef,
      output: userRef,
      ...changeDefaults,
      auditAction: "person.reset_second_factor",
      ...singleUserTarget,
      run: async (context, { id }) => {
        await users.resetTwoFactorAndEndSessions(id, context.tx);
        return { id };
      },
    }),
    "people.endSessions": defineOperation({
      input: userRef,
      output: endedSessions,
      ...changeDefaults,
      auditAction: "session.end",
      ...singleUserTarget,
      run: async (context, { id }) => ({ id, ended: await users.endSessions(id, context.tx) }),
    }),
  };
}

/** Disables, enables and removes users. */
export function createUserStateOperations(deps: { access: AccessService }) {
  const defineStateOperation = (act: "disable" | "enable" | "remove") =>
    defineOperation({
      input: userRef,
      output: userRef,
      ...changeDefaults,
      auditAction: `person.${act}`,
      ...createSingleUserTarget(deps.access),
      run: async (context, { id }) => {
        const { before, after } = await deps.access.users[act](id, context.tx);
        context.changed(before, after);
        return { id };
      },
    });
  return {
    "people.disable": defineStateOperation("disable"),
    "people.enable": defineStateOperation("enable"),
    "people.remove": defineStateOperation("remove"),
  };
}
