"use server";

import { createServerAction } from "#app/_server/action.ts";

export const getAccount = createServerAction("account.get");
export const changePassword = createServerAction("account.changePassword");
export const listSessions = createServerAction("account.sessions");
export const endSession = createServerAction("account.endSession");
export const endOtherSessions = createServerAction("account.endOtherSessions");
export const beginTotp = createServerAction("account.beginTotp");
export const confirmTotp = createServerAction("account.confirmTotp");
export const disableTotp = createServerAction("account.disableTotp");
export const newRecoveryCodes = createServerAction("account.newRecoveryCodes");
export const listPasskeys = createServerAction("account.passkeys");
export const beginPasskey = createServerAction("account.beginPasskey");
export const finishPasskey = createServerAction("account.finishPasskey");
export const renamePasskey = createServerAction("account.renamePasskey");
export const removePasskey = createServerAction("account.removePasskey");
