import { z } from "zod";
import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { AppError, createNotFoundError } from "#core/kernel/errors.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import {
  accountView,
  changePasswordInput,
  confirmationView,
  confirmInput,
  confirmTotpInput,
  currentPasswordInput,
  emptyOutput,
  endedOtherSessions,
  finishPasskeyInput,
  passkeyList,
  passkeyOptions,
  passkeyRef,
  passkeyView,
  recoveryCodes,
  renamePasskeyInput,
  sessionList,
  sessionRef,
  totpBegun,
} from "../contract.ts";
import type { AccessService } from "../service.ts";

/** What users can do with their own account, whatever their role. */
const accountChangeDefaults = { permission: null, audit: "change" } as const;
const readDefaults = { permission: null, audit: "none", input: z.object({}) } as const;

export function createAccountOperations(deps: { access: AccessService }) {
  const { account, secondFactor, passkeys, passwords, store, confirmation } = deps.access.own;
  const getCallerAuditTarget = ({ caller }: OperationRunContext) => ({
    kind: "person",
    id: caller.kind === "person" ? caller.userId : null,
    label: caller.name,
  });
  const confirmPassword = async (
    { caller, request, tx }: OperationRunContext,
    password: string,
    field = "password",
  ) => {
    const user = requireUserCaller(caller);
    await passwords.assertCurrent({ userId: user.userId, password, address: request.address, field }, tx);
    return user;
  };

  const sessionsPart = {
    "account.get": defineOperation({
      ...readDefaults,
      output: accountView,
      auditAction: "account.get",
      target: getCallerAuditTarget,
      run: ({ caller }) => account.get(requireUserCaller(caller)),
    }),
    "account.confirmation": defineOperation({
      ...readDefaults,
      output: confirmationView,
      signIn: "any",
      auditAction: "account.confirmation",
      target: getCallerAuditTarget,
      run: ({ caller }) => confirmation.get(requireUserCaller(caller)),
    }),
    "account.confirm": defineOperation({
      permission: null,
      // Not a `change`: hashing the password would hold the only writer of the database.
      audit: "act",
      input: confirmInput,
      output: emptyOutput,
      signIn: "any",
      auditAction: "session.confirm",
      target: getCallerAuditTarget,
      detail: ({ proof }) => proof.with,
      run: async ({ caller }, { proof }) => {
        await confirmation.confirm(requireUserCaller(caller), proof);
        return {};
      },
    }),
    "account.sessions": defineOperation({
      ...readDefaults,
      output: sessionList,
      auditAction: "account.sessions",
      target: getCallerAuditTarget,
      run: async ({ caller }) => ({ sessions: await account.listSessions(requireUserCaller(caller)) }),
    }),
    "account.endSession": defineOperation({
      ...accountChangeDefaults,
      input: sessionRef,
      output: sessionRef,
      auditAction: "session.end",
      target: getCallerAuditTarget,
      run: async ({ caller, tx }, { id }) => {
        if (!(await store.endSession(requireUserCaller(caller).userId, id, tx)))
          throw createNotFoundError("session");
        return { id };
      },
    }),
    "account.endOtherSessions": defineOperation({
      ...accountChangeDefaults,
      output: endedOtherSessions,
      auditAction: "session.end",
      target: getCallerAuditTarget,
      run: async ({ caller, tx }) => {
        const { userId, sessionId } = requireUserCaller(caller);
        return { ended: await store.endSessions(userId, sessionId, tx) };
      },
    }),
    "account.changePassword": defineOperation({
      ...accountChangeDefaults,
      input: changePasswordInput,
      output: endedOtherSessions,
      signIn: "recent",
      auditAction: "account.change_password",
      target: getCallerAuditTarget,
      run: async (context, input) => {
        const { userId, sessionId } = await confirmPassword(
          context,
          input.currentPassword,
          "currentPassword",
        );
        await passwords.change(userId, input.newPassword, context.tx);
        return { ended: await store.endSessions(userId, sessionId, context.tx) };
      },
    }),
  };

  const codePart = {
    "account.beginTotp": defineOperation({
      ...accountChangeDefaults,
      input: currentPasswordInput,
      output: totpBegun,
      signIn: "enrolling",
      auditAction: "account.begin_code",
      target: getCallerAuditTarget,
      run: async (context, input) => {
        const { userId, name } = await confirmPassword(context, input.password);
        return secondFactor.beginAppSetup(userId, name, context.tx);
      },
    }),
    "account.confirmTotp": defineOperation({
      ...accountChangeDefaults,
      input: confirmTotpInput,
      output: recoveryCodes,
      signIn: "enrolling",
      auditAction: "account.set_up_code",
      target: getCallerAuditTarget,
      run: async ({ caller, tx }, { code }) => {
        const { userId, sessionId } = requireUserCaller(caller);
        const codes = await secondFactor.confirmAppSetup(userId, code, tx);
        await confirmation.noteEnrollment(requireUserCaller(caller), tx);
        // Sessions that only used the password must end.
        await store.endSessions(userId, sessionId, tx);
        return { recoveryCodes: codes };
      },
    }),
    "account.disableTotp": defineOperation({
      ...accountChangeDefaults,
      input: currentPasswordInput,
      output: emptyOutput,
      signIn: "recent",
      auditAction: "account.remove_code",
      target: getCallerAuditTarget,
      run: async (context, input) => {
        const { userId } = await confirmPassword(context, input.password);
        await secondFactor.remove(userId, context.tx);
        return {};
      },
    }),
    "account.newRecoveryCodes": defineOperation({
      ...accountChangeDefaults,
      input: currentPasswordInput,
      output: recoveryCodes,
      signIn: "recent",
      auditAction: "account.new_recovery_codes",
      target: getCallerAuditTarget,
      run: async (context, input) => {
        const { userId } = await confirmPassword(context, input.password);
        return { recoveryCodes: await secondFactor.renewRecoveryCodes(userId, context.tx) };
      },
    }),
  };

  const passkeyPart = {
    "account.passkeys": defineOperation({
      ...readDefaults,
      output: passkeyList,
      auditAction: "account.passkeys",
      target: getCallerAuditTarget,
      run: async ({ caller }) => ({
        passkeys: await passkeys.list(requireUserCaller(caller).userId),
        passkeySupport: passkeys.support,
      }),
    }),
    "account.beginPasskey": defineOperation({
      ...accountChangeDefaults,
      input: currentPasswordInput,
      output: passkeyOptions,
      signIn: "enrolling",
      auditAction: "account.begin_passkey",
      target: getCallerAuditTarget,
      run: async (context, input) => {
        const { userId, name } = await confirmPassword(context, input.password);
        return { options: { ...(await passkeys.beginRegistration(userId, name)) } };
      },
    }),
    "account.finishPasskey": defineOperation({
      ...accountChangeDefaults,
      input: finishPasskeyInput,
      output: passkeyView,
      signIn: "enrolling",
      auditAction: "account.add_passkey",
      target: getCallerAuditTarget,
      detail: (input) => input.name,
      run: async ({ caller, tx }, { name, response }) => {
        const passkey = await passkeys.finishRegistration(
          requireUserCaller(caller).userId,
          name,
          response,
          tx,
        );
        await confirmation.noteEnrollment(requireUserCaller(caller), tx);
        return passkey;
      },
    }),
    "account.renamePasskey": defineOperation({
      ...accountChangeDefaults,
      input: renamePasskeyInput,
      output: passkeyRef,
      auditAction: "account.rename_passkey",
      auditFields: ["name"],
      target: getCallerAuditTarget,
      detail: (input) => input.name,
      run: async ({ caller, tx, changed }, { id, name }) => {
        const { userId } = requireUserCaller(caller);
        const before = (await passkeys.list(userId)).find((passkey) => passkey.id === id);
        await passkeys.rename(userId, id, name, tx);
        changed(before ?? null, { name });
        return { id };
      },
    }),
    "account.removePasskey": defineOperation({
      ...accountChangeDefaults,
      input: passkeyRef,
      output: passkeyRef,
      signIn: "recent",
      auditAction: "account.remove_passkey",
      target: getCallerAuditTarget,
      run: async ({ caller, tx }, { id }) => {
        await passkeys.remove(requireUserCaller(caller).userId, id, tx);
        return { id };
      },
    }),
  };
  return { ...sessionsPart, ...codePart, ...passkeyPart };
}

/** @throws AppError `forbidden` for a program, which has no password, code or passkey. */
function requireUserCaller(caller: OperationRunContext["caller"]): UserCaller {
  if (caller.kind === "person") return caller;
  throw new AppError("forbidden", "Only a signed-in user can do this.");
}
